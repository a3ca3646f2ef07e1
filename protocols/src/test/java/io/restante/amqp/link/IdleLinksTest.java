package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.flow;
import static io.restante.protocol.resource.Commands.Kind.RECEIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.peer.Frames;
import io.restante.protocol.resource.Commands.Command;
import io.restante.protocol.resource.FakeQueue;
import java.time.Duration;
import java.util.stream.IntStream;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.junit.jupiter.api.Test;

/** Idle links and connections cause almost no work, and still notice their events. */
class IdleLinksTest extends ReceiverCase {
  @Test
  void transferOnOneLinkVisitsNoOtherLink() {
    attachWith(2);
    peer.send(flow(0, 0));
    peer.sendTo(1, services.queue("busy").path());
    int before = queue.addressReads();

    assertThat(peer.transferAndWait(1, Frames.id("m"), TEXT)).isInstanceOf(Accepted.class);

    assertThat(queue.addressReads()).isEqualTo(before);
    peer.send(flow(0, 0));
    assertThat(queue.addressReads()).as("after a frame of its own").isGreaterThan(before);
  }

  @Test
  void waitingLinkRunsNoCommandUntilAMessageArrives() {
    attachWith(1);
    commands.hold(RECEIVE);

    peer.stayFor(Duration.ofHours(1));

    assertThat(commands.held()).isEmpty();
    queue.add(1);
    commands.resume();
    assertThat(peer.messageIds()).containsExactly("m1");
  }

  @Test
  void connectionWithIdleLinksTicksOnlyForItsChecks() {
    IntStream.range(0, 100).forEach(handle -> peer.sendTo(handle, queue.path()));
    IntStream.range(100, 200).forEach(handle -> peer.receiveFrom(handle, queue.path(), 1));
    threads.pass(Duration.ofSeconds(10));
    long before = threads.executed();

    threads.pass(Duration.ofSeconds(40));

    assertThat(threads.executed() - before).as("a timer and a step every 10 s").isEqualTo(8);
  }

  @Test
  void waitingLinkEndsWithItsToken() {
    attachWith(1);
    peer.stayFor(Duration.ofSeconds(35));

    tokens.remove(TOKEN);
    threads.pass(Duration.ofSeconds(10));

    assertThat(peer.closeCondition()).isEqualTo("amqp:unauthorized-access");
  }

  @Test
  void receiveThatLackedMemoryDoesNotWaitForTheNextArrival() {
    FakeQueue large = services.queue("large");
    large.add(1, MIB, null);
    queue.add(1);
    commands.hold(RECEIVE);
    attachWith(1);
    Command<?> starved = commands.only(RECEIVE);
    peer.stopReading();
    peer.receiveFrom(1, large.path(), 1);
    commands.held().get(1).finish();
    starved.commit();
    assertThat(queue.states()).containsExactly("READY");

    peer.readAgain();
    commands.resume();

    assertThat(queue.states()).containsExactly("LEASED");
  }
}
