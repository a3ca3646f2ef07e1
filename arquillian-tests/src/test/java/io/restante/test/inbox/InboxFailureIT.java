package io.restante.test.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.inbox.HandlerFailedException;
import io.restante.inbox.InboxClaim;
import io.restante.inbox.InboxFailure;
import io.restante.inbox.InboxOutcome;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.MessageId;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Together;
import io.restante.test.shop.Bookings;
import io.restante.test.shop.PaymentOperation;
import io.restante.test.shop.PaymentReceiver;
import jakarta.ejb.EJB;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failed attempts, and messages that are dead after too many of them. */
class InboxFailureIT extends InboxCase {
  @EJB private Bookings bookings;
  @EJB private PaymentReceiver receiver;
  @EJB private PaymentOperation operation;

  @Deployment
  static WebArchive deployment() {
    return InsideServer.archive(
        InboxFailureIT.class,
        InboxCase.class,
        Bookings.class,
        PaymentReceiver.class,
        PaymentOperation.class,
        Together.class);
  }

  @Test
  void exceptionOfTheHandlerMarksTheTransactionForRollback() throws Exception {
    Exception thrown = new IOException("no shelf");
    transaction.begin();
    assertThatThrownBy(
            () ->
                inbox.process(
                    scope,
                    message,
                    attempt -> {
                      bookings.book(scope.name());
                      throw thrown;
                    }))
        .isInstanceOf(HandlerFailedException.class)
        .hasCause(thrown);
    assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
    transaction.rollback();

    assertThat(bookings.count(scope.name())).isZero();
    assertThat(inbox.fail(scope, message, thrown)).isEqualTo(new InboxFailure.Retry(1));
    assertThat(found().lastError()).isEqualTo("java.io.IOException: no shelf");
  }

  @Test
  @Tag("slow")
  void callsAfterATimeoutOfTheTransactionNameIt() throws Exception {
    transaction.setTransactionTimeout(1);
    try {
      transaction.begin();
    } finally {
      transaction.setTransactionTimeout(0);
    }

    requireTimedOut(() -> inbox.process(scope, message, attempt -> awaitRollback()));
    requireTimedOut(() -> inbox.complete(scope, message.id()));
    requireTimedOut(() -> inbox.claim(scope, message));
    requireTimedOut(() -> inbox.find(scope, message.id()));

    transaction.rollback();
    assertThat(inbox.find(scope, message.id())).isEmpty();
  }

  private boolean awaitRollback() throws SystemException {
    long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (transaction.getStatus() != Status.STATUS_ROLLEDBACK && System.nanoTime() < end) {
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    return true;
  }

  private static void requireTimedOut(ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageContaining("timed out")
        .isInstanceOfSatisfying(
            RestanteException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
  }

  @Test
  void messageIsDeadAfterItsLastAttemptHasFailed() throws Exception {
    for (int attempt = 1; attempt < 3; attempt++) {
      assertThat(inbox.fail(scope, message, new IllegalStateException(), 3))
          .isEqualTo(new InboxFailure.Retry(attempt));
    }
    assertThat(inbox.fail(scope, message, new IllegalStateException("last"), 3))
        .isEqualTo(new InboxFailure.NowDead(3));
    InboxRecord dead = found();
    assertThat(inbox.fail(scope, message, new IllegalStateException("later"), 3))
        .isEqualTo(new InboxFailure.NowDead(3));

    assertThat(dead.deadAt()).isNotNull();
    assertThat(found()).isEqualTo(dead);
    assertThat(claimAlone(message)).isEqualTo(new InboxClaim.Dead());
    transaction.begin();
    assertThat(inbox.process(scope, message, attempt -> attempt))
        .isEqualTo(new InboxOutcome.Dead<>());
  }

  @Test
  void messageWithOneAttemptIsDeadAfterOneFailure() {
    assertThat(inbox.fail(scope, message, new IllegalStateException(), 1))
        .isEqualTo(new InboxFailure.NowDead(1));
    assertThat(found().deadAt()).isNotNull();
  }

  @Test
  void messageIsDeadAfterTenFailuresByDefault() {
    for (int attempt = 1; attempt < 10; attempt++) {
      assertThat(inbox.fail(scope, message, new IllegalStateException()))
          .isEqualTo(new InboxFailure.Retry(attempt));
    }
    assertThat(inbox.fail(scope, message, new IllegalStateException()))
        .isEqualTo(new InboxFailure.NowDead(10));
  }

  @Test
  void failureOfACompletedMessageIsIgnored() throws Exception {
    transaction.begin();
    inbox.claim(scope, message);
    inbox.complete(scope, message.id());
    transaction.commit();
    InboxRecord completed = found();

    assertThat(inbox.fail(scope, message, new IllegalStateException()))
        .isEqualTo(new InboxFailure.Ignored());
    assertThat(found()).isEqualTo(completed);
  }

  @Test
  void failureStaysRecordedIfTheCallerRollsBack() throws Exception {
    transaction.begin();
    inbox.fail(scope, message, new IllegalStateException());
    transaction.rollback();

    assertThat(found().attempts()).isEqualTo(1);
  }

  /** The database waits five seconds for a lock, and the call is not repeated. */
  @Test
  @Tag("slow")
  void failIsUnavailableWhileAnotherTransactionHasClaimedTheMessage() throws Exception {
    whileClaimedElsewhere(
        () -> {
          long began = System.nanoTime();
          assertThatThrownBy(() -> inbox.fail(scope, message, new IllegalStateException()))
              .isInstanceOfSatisfying(
                  RestanteException.class,
                  e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
          assertThat(Duration.ofNanos(System.nanoTime() - began))
              .isBetween(Duration.ofSeconds(4), Duration.ofSeconds(20));
        });
    assertThat(inbox.find(scope, message.id())).isEmpty();
  }

  @Test
  void errorIsStoredWithItsCausesAndCutAtTwoKibibytes() {
    Throwable small = new IllegalStateException("outer", new IOException("inner"));
    inbox.fail(scope, message, small);
    assertThat(found().lastError())
        .isEqualTo("java.lang.IllegalStateException caused by java.io.IOException: outer; inner");

    inbox.fail(scope, message, new IllegalStateException("é€😀".repeat(1_000)));
    String cut = found().lastError();
    assertThat(cut).startsWith("java.lang.IllegalStateException: é€😀").endsWith("😀é [cut]");
    assertThat(cut.getBytes(StandardCharsets.UTF_8).length).isBetween(2_040, 2_048);
  }

  /** The payment has no order at first, so it cannot be booked. */
  @Test
  void documentedBeansRetryADeadPayment() throws Exception {
    String payment = scope.name();
    for (int attempt = 1; attempt <= 5; attempt++) {
      assertThat(receiver.receive(payment, null)).isFalse();
    }
    assertThat(receiver.receive(payment, payment)).isFalse();
    assertThat(bookings.count(payment)).isZero();

    assertThat(operation.retry()).contains(new MessageId(payment));
    assertThat(receiver.receive(payment, payment)).isTrue();
    assertThat(receiver.receive(payment, payment)).isTrue();
    assertThat(bookings.count(payment)).isEqualTo(1);
    assertThat(operation.purge().dead()).isZero();
  }
}
