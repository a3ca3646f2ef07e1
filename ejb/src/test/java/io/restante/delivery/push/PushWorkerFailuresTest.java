package io.restante.delivery.push;

import static io.restante.queue.MessageState.ACKED;
import static io.restante.queue.MessageState.READY;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.push.FakeEndpoint.Call;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A failure of the database at each step of a push. */
class PushWorkerFailuresTest extends PushWorkerCase {
  private final RestanteException unavailable =
      new RestanteException(ErrorCode.UNAVAILABLE, "The database is unavailable.");

  @Test
  void failedReceiveFreesItsSlotsAndIsRepeatedByTheTimer() {
    queue.receiveFailures.add(unavailable);

    push(1, 4);
    assertThat(queue.leases()).isZero();
    assertThat(node.usedSlots()).isZero();

    rig.pass(1);
    assertThat(endpoint.inFlight()).hasSize(1);
  }

  @Test
  void messagesAreReleasedIfThePushCannotBeReadAgain() {
    queue.send(2);
    rig.put(queue, URL, 2);
    rig.tick(0);
    rig.runUntil(() -> queue.inFlight() == 2);

    rig.store.readFailure = unavailable;
    queue.receiveFailures.addAll(List.of(unavailable, unavailable));
    rig.run();

    assertThat(endpoint.calls()).isEmpty();
    assertThat(queue.in(READY)).hasSize(2);
  }

  @Test
  void answerCountsForItsMessageIfTheRowOfThePushCannotBeChanged() {
    push(1, 1);
    rig.store.lockFailure = unavailable;

    endpoint.callOf("m0").answer(204);
    rig.run();

    assertThat(queue.in(ACKED)).containsExactly("m0");
  }

  @Test
  void settlementIsRepeatedWithoutAnotherCall() {
    endpoint.answering(204);
    queue.settleFailures.add(unavailable);

    push(1, 1);

    assertThat(queue.in(ACKED)).containsExactly("m0");
    assertThat(endpoint.calls()).hasSize(1);
  }

  @Test
  void settlementIsGivenUpAfterTheLengthOfALease() {
    push(2, 1);
    endpoint.callOf("m0").answer(204);
    queue.settleFailures.add(unavailable);
    rig.runUntil(() -> rig.machine.database().waiting() > 0);

    rig.tick(61);
    rig.run();

    assertThat(queue.message("m0").reason()).isEqualTo("LEASE_EXPIRED");
    assertThat(endpoint.inFlight()).map(Call::messageId).containsExactly("m1");
  }
}
