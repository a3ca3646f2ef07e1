package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.monitor.ClientListener;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.worker.DiscardException;
import io.restante.client.worker.MailboxWorkerBuilder;
import io.restante.client.worker.Worker;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.mailbox.RestMailbox;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Order, retries and decisions of a mailbox worker. */
class MailboxWorkerIT extends WorkerCase {
  private static final Duration SOON = Duration.ofMillis(5);

  private final RestMailbox mailbox = domain.mailbox();
  private final TestPrincipal alice = domain.sender();
  private final MailboxWorkerBuilder worker =
      client.worker(address(mailbox)).retryDelay(SOON, SOON);
  private final List<String> handled = new CopyOnWriteArrayList<>();
  private final BlockingHandler<Object> blocking = new BlockingHandler<>();
  private volatile String failing = "";

  @Test
  void sendersAreHandledInParallelAndEachOneAtATime() {
    mailbox.as(alice).submitAll(ids(3));
    mailbox.submit("other");
    worker
        .handler(
            envelope -> {
              handle(envelope);
              blocking.handle(envelope);
            })
        .start();

    blocking.awaitCalls(2);
    assertThat(handled).containsExactlyInAnyOrder("m0", "other");
    blocking.proceed();

    awaitPending();
    assertThat(handled).hasSize(4).endsWith("m1", "m2");
  }

  @Test
  void aFailingEnvelopeBlocksOnlyItsSenderAlsoBeyondOnePage() {
    failing = "m0";
    mailbox.as(alice).submitAll(ids(120));
    mailbox.submit("other");
    worker.handler(this::handle).start();
    eventually(() -> assertThat(handled).containsExactly("other"));

    failing = "";

    awaitPending();
    assertThat(handled.subList(1, handled.size())).isEqualTo(ids(120));
  }

  @Test
  void aWorkerDoesNotUseTheKeyOfItsView() {
    client
        .withIdempotencyKey(mailbox.domain())
        .worker(address(mailbox))
        .handler(this::handle)
        .start();

    for (String id : ids(2)) {
      mailbox.submit(id);
      awaitPending();
    }
  }

  @Test
  void withoutOrderLaterEnvelopesPassAFailingOne() {
    failing = "m0";
    mailbox.as(alice).submitAll(ids(3));

    worker.order(MailboxWorkerBuilder.Order.NONE).handler(this::handle).start();

    awaitPending("m0");
  }

  @Test
  void aSenderContinuesIfItsFailingEnvelopeIsFinalizedElsewhere() {
    failing = "m0";
    mailbox.as(alice).submitAll(ids(2));
    worker.handler(this::handle).start();
    eventually(() -> assertThat(events.outcomes).contains(HandlerOutcome.FAILED));

    mailbox.discard(alice.id(), "m0", "OTHER").expect(200);

    awaitPending();
    assertThat(handled).containsExactly("m1");
  }

  @Test
  @Tag("slow")
  void commitsShareRequestsAndAreRepeatedWithoutTheHandler() throws IOException {
    mailbox.as(alice).submitAll(ids(150));
    Worker running =
        clientWith("/acknowledgements", once(blocking::handle))
            .worker(address(mailbox))
            .handler(this::handle)
            .start();
    eventually(() -> assertThat(handled).hasSize(150));

    blocking.proceed();
    awaitPending();
    running.close();

    assertThat(handled).isEqualTo(ids(150));
    assertThat(events.requests("/acknowledgements")).isBetween(2L, 3L);
  }

  @Test
  void aDiscardExceptionDiscards() {
    mailbox.as(alice).submit("m");

    worker
        .handler(
            envelope -> {
              throw new DiscardException(DiscardReason.USER_REJECTED);
            })
        .start();

    awaitPending();
    assertThat(mailbox.acknowledge(alice.id(), "m")).containsExactly("ALREADY_DISCARDED");
  }

  @Test
  void fromTheTenthFailureOnTheListenerMayDiscard() {
    List<Integer> asked = new CopyOnWriteArrayList<>();
    client
        .listener()
        .add(
            new ClientListener() {
              @Override
              public Optional<DiscardReason> envelopeKeepsFailing(
                  MailboxAddress address, PendingEnvelope envelope, int failures, Throwable last) {
                asked.add(failures);
                return failures == 12 ? Optional.of(DiscardReason.OTHER) : Optional.empty();
              }
            });
    failing = "m";
    mailbox.as(alice).submit("m");

    worker.handler(this::handle).start();

    awaitPending();
    assertThat(asked).containsExactly(10, 11, 12);
    assertThat(mailbox.acknowledge(alice.id(), "m")).containsExactly("ALREADY_DISCARDED");
  }

  @Test
  void anAckEnvelopeStaysPendingUntilTheListenerAndTheHandlerHaveIt() {
    client
        .listener()
        .add(
            new ClientListener() {
              @Override
              public void acknowledgementReceived(
                  MailboxAddress address, PendingEnvelope envelope) {
                handled.add("listener");
                if (handled.size() == 1) {
                  throw new IllegalStateException();
                }
              }
            });
    RestMailbox peer = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    peer.submit("m", new byte[1], Map.of("acknowledgeTo", mailbox.name()));
    peer.drain(1).expect(200);

    worker.handler(this::handle).start();

    eventually(() -> assertThat(handled).containsExactly("listener", "listener", "m"));
    awaitPending();
  }

  @Test
  void aClosingWorkerCommitsFinishedEnvelopesAndLeavesAnInterruptedOne() {
    mailbox.as(alice).submitAll(ids(3));
    Worker running =
        worker
            .handler(
                envelope -> {
                  if (envelope.messageId().equals("m1")) {
                    blocking.handle(envelope);
                  }
                })
            .start();
    blocking.awaitCalls(1);

    running.close(Duration.ZERO);

    blocking.awaitInterrupt();
    assertThat(mailbox.pendingIds()).containsExactly("m1", "m2");
  }

  private void handle(PendingEnvelope envelope) throws IOException {
    if (envelope.messageId().equals(failing)) {
      throw new IOException();
    }
    handled.add(envelope.messageId());
  }

  private void awaitPending(String... messageIds) {
    eventually(() -> assertThat(mailbox.pendingIds()).containsExactly(messageIds));
  }
}
