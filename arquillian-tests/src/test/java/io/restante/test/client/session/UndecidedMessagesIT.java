package io.restante.test.client.session;

import static io.restante.test.client.session.Device.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.proxy.Fault;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sender retries a message on which its receiver does not decide. */
class UndecidedMessagesIT {
  @AutoClose private final Devices devices = new Devices();
  private final Device alice = devices.create().start();

  @Test
  @Tag("slow")
  void mailboxDoesNotGrowAndTheSenderLearnsOfTheLaterDecision() throws Exception {
    Device bob = devices.create().start();
    bob.mailbox.put(Map.of("maxPendingCount", 11)).expect(200);
    UUID id = alice.send(bob, "a");
    bob.awaitPending("a");

    for (int retries = 1; retries <= 1_000; retries++) {
      assertThat(alice.chat.retry(bob.id())).isOne();
      if (retries % 10 == 0) {
        await().until(() -> bob.mailbox.count() == 1);
      }
    }
    assertThat(alice.mailbox.count()).isZero();
    assertThat(alice.chat.pendingSent(null, 10, null).messages()).hasSize(1);

    assertThat(bob.chat.commit(alice.id(), id).ackSent()).isTrue();
    alice.awaitAllAcknowledged();
    assertThat(bob.mailbox.count()).isZero();
    assertThat(bob.events).doesNotContain("rejected");
  }

  @Test
  void copiesStayUntilTheDecisionIfTheRouteIsRefused() throws Exception {
    AtomicInteger refusals = new AtomicInteger();
    Fault earlierNode = Fault.answer(404, "{\"code\":\"NOT_FOUND\",\"retryable\":false}");
    Device bob =
        devices
            .withFault(
                "/silent-acknowledgements",
                request -> {
                  earlierNode.apply(request);
                  refusals.incrementAndGet();
                })
            .start();
    UUID id = alice.send(bob, "a");
    bob.awaitPending("a");
    alice.chat.retry(bob.id());
    await().until(() -> refusals.get() > 0);
    assertThat(bob.mailbox.count()).isEqualTo(2);

    bob.chat.commit(alice.id(), id);

    alice.awaitAllAcknowledged();
    await().until(() -> bob.mailbox.count() == 0);
  }
}
