package io.restante.test.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.session.key.RotationPhase;
import io.restante.test.harness.Program;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TestServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a {@link ChatProcess} at random steps, and then opens its store in this process. */
@Tag("slow")
class KilledChatIT {
  private static final int KILLS = Soak.repeats(2, 20);

  @TempDir static Path directory;
  @AutoClose private final Devices devices = new Devices();
  private final Device victim = devices.create();
  private final Device peer = devices.create();
  private final List<String> steps = new CopyOnWriteArrayList<>();

  @Test
  void killedClientLosesNothingAndUsesNoKeyTwice() throws Exception {
    List<Integer> arrived = new CopyOnWriteArrayList<>();
    peer.builder.handler(
        message -> {
          arrived.add(Integer.valueOf(Device.text(message)));
          message.commit();
        });
    peer.start();
    List<String> toVictim = new ArrayList<>();
    for (int run = 0; run < KILLS; run++) {
      for (int i = 0; i < ChatProcess.MESSAGES; i++) {
        toVictim.add(peer.send(victim, "m").toString());
      }
      runAndKill(run);
    }

    victim
        .builder
        .store(directory.resolve("chat.db"), ChatProcess.keysIn(directory))
        .handler(
            message -> {
              steps.add("handling " + message.id());
              message.commit();
            });
    victim.start().awaitAllAcknowledged();
    peer.awaitAllAcknowledged();

    assertThat(arrived)
        .isSorted()
        .doesNotHaveDuplicates()
        .containsAll(valuesOf("sent ").map(Integer::valueOf).toList());
    assertThat(valuesOf("handling ").distinct()).containsExactlyElementsOf(toVictim);
    assertThat(valuesOf("finalized "))
        .allMatch(id -> steps.lastIndexOf("handling " + id) < steps.indexOf("finalized " + id));
    assertThat(valuesOf("rejected ")).isEmpty();
    assertThat(victim.events).doesNotContain("rejected");
    assertThat(peer.events).doesNotContain("rejected");
    Device.await().until(() -> victim.chat.resumeRotation(256) == RotationPhase.STABLE);
  }

  private void runAndKill(int run) {
    // A whole run prints at least four lines for each message.
    int lines = ThreadLocalRandom.current().nextInt(2, 3 * ChatProcess.MESSAGES);
    Program chat =
        Program.java(ChatProcess.class, "-Xmx128m")
            .arguments(
                TestServer.baseUri().toString(),
                peer.mailbox.domain(),
                peer.id(),
                Integer.toString(run * ChatProcess.MESSAGES))
            .variable("RESTANTE_TOKEN", victim.principal.token())
            .in(directory)
            .errorsApart()
            .start();
    try (chat) {
      Device.await()
          .until(
              () ->
                  !chat.isAlive()
                      || (chat.output().contains("sent ")
                          && chat.output().lines().count() >= lines));
      chat.requireAlive();
    }
    String printed = chat.output();
    steps.addAll(printed.substring(0, printed.lastIndexOf('\n') + 1).lines().toList());
  }

  private Stream<String> valuesOf(String prefix) {
    return steps.stream()
        .filter(step -> step.startsWith(prefix))
        .map(step -> step.substring(prefix.length()));
  }
}
