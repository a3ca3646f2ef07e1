package io.restante.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class LingeringCommandsTest {
  private static final ResourceId QUEUE = ResourceKind.QUEUE.resource(1);

  private final List<String> submitted = new CopyOnWriteArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final ConsumerIdleState idleState = new ConsumerIdleState();
  private final LingeringCommands lingering =
      new LingeringCommands(
          all -> {
            submitted.add("(");
            all.run();
            submitted.add(")");
          },
          timers::add);

  @Test
  void commandsOfALullJoinTheNextSend() {
    idleState.setEmpty(true);
    follow(Command.Phase.SETTLE, "ack");
    follow(Command.Phase.RECEIVE, "receive");
    assertThat(submitted).isEmpty();

    send();
    follow(Command.Phase.RECEIVE, "next receive");
    timers.get(0).run();

    assertThat(submitted).containsExactly("(", "send", "ack", "receive", ")");
  }

  @Test
  void commandsRunAloneIfNoOtherComes() {
    idleState.setEmpty(true);
    follow(Command.Phase.SETTLE, "ack");

    timers.forEach(Runnable::run);
    send();

    assertThat(submitted).containsExactly("(", "ack", ")", "send");
  }

  @Test
  void receiveDoesNotWaitIfMessagesMayBeThere() {
    follow(Command.Phase.RECEIVE, "first receive");
    idleState.setEmpty(true);
    send();
    follow(Command.Phase.RECEIVE, "second receive");

    assertThat(submitted).containsExactly("first receive", "send", "second receive");
  }

  private void send() {
    lingering.lead(QUEUE, Command.Phase.WRITE, () -> submitted.add("send"));
  }

  private void follow(Command.Phase phase, String name) {
    lingering.follow(QUEUE, phase, idleState, () -> submitted.add(name));
  }
}
