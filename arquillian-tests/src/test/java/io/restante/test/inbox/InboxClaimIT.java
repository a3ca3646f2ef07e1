package io.restante.test.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.inbox.InboxClaim;
import io.restante.inbox.InboxFailure;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxOpenMessages;
import io.restante.inbox.InboxOutcome;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.MessageId;
import io.restante.inbox.NotClaimedException;
import io.restante.inbox.OpenMessageQuery;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Together;
import io.restante.test.shop.Bookings;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBTransactionRequiredException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Claims and completions in the transaction of an application on the same server, which also writes
 * its own table.
 */
class InboxClaimIT extends InboxCase {
  private static final InboxClaim FIRST = new InboxClaim.Claimed(1);

  private static final InboxClaim COMPLETED = new InboxClaim.AlreadyCompleted();

  private static final InboxClaim IN_PROGRESS = new InboxClaim.InProgress();

  @EJB(lookup = InboxOpenMessages.JNDI_NAME)
  private InboxOpenMessages open;

  @EJB private Bookings bookings;

  @Deployment
  static WebArchive deployment() {
    return InsideServer.archive(
        InboxClaimIT.class, InboxCase.class, Bookings.class, Together.class, ServerFigures.class);
  }

  private String order(InboxMessage of) {
    return scope.name() + "/" + of.id().value();
  }

  @Test
  void effectAndCompletionCommitTogether() throws Exception {
    transaction.begin();
    assertThat(inbox.claim(scope, message)).isEqualTo(FIRST);
    bookings.book(order(message));
    inbox.complete(scope, message.id());
    transaction.commit();

    assertThat(bookings.count(order(message))).isEqualTo(1);
    assertThat(found().completedAt()).isNotNull();
    transaction.begin();
    assertThat(inbox.claim(scope, message)).isEqualTo(COMPLETED);
  }

  @Test
  void effectAndCompletionRollBackTogether() throws Exception {
    transaction.begin();
    inbox.claim(scope, message);
    bookings.book(order(message));
    inbox.complete(scope, message.id());
    transaction.rollback();

    assertThat(bookings.count(order(message))).isZero();
    assertThat(inbox.find(scope, message.id())).isEmpty();
    assertThat(claimAlone(message)).isEqualTo(FIRST);
  }

  @Test
  void commitWithoutCompletionLeavesTheMessageOpen() throws Exception {
    transaction.begin();
    inbox.claim(scope, message);
    transaction.commit();

    assertThat(found().completedAt()).isNull();
    assertThat(found().attempts()).isZero();
    assertThat(open.page(OpenMessageQuery.of(scope)).records()).containsExactly(found());
    assertThat(claimAlone(message)).isEqualTo(FIRST);
  }

  @Test
  void recordHasAllPropertiesOfTheMessage() throws Exception {
    InboxMessage whole =
        new InboxMessage(new MessageId("whole"), "order.placed", 3, "talk", "answered", "cause");
    transaction.begin();
    inbox.claim(scope, whole);
    transaction.commit();

    InboxRecord found = inbox.find(scope, whole.id()).orElseThrow();
    assertThat(found.message()).isEqualTo(whole);
    assertThat(found.scope()).isEqualTo(scope);
    assertThat(found.receivedAt()).isEqualTo(found.updatedAt()).isNotNull();
    assertThat(found.lastError()).isNull();
  }

  @Test
  void concurrentClaimOfANewMessageReturnsInProgressAtOnce() throws Exception {
    whileClaimedElsewhere(() -> assertInProgressAtOnceAndTransactionUsable());
  }

  @Test
  void concurrentClaimOfAFailedMessageReturnsInProgressAtOnce() throws Exception {
    assertThat(inbox.fail(scope, message, new IllegalStateException("first")))
        .isEqualTo(new InboxFailure.Retry(1));
    whileClaimedElsewhere(() -> assertInProgressAtOnceAndTransactionUsable());
    assertThat(claimAlone(message)).isEqualTo(new InboxClaim.Claimed(2));
  }

  private void assertInProgressAtOnceAndTransactionUsable() throws Exception {
    InboxMessage other = message("other");
    transaction.begin();
    bookings.book(order(other));
    inbox.claim(scope, message);
    long began = System.nanoTime();
    InboxClaim claim = inbox.claim(scope, message);
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    assertThat(claim).isEqualTo(IN_PROGRESS);
    // A wait for the lock would take five seconds.
    assertThat(took).isLessThan(Duration.ofSeconds(4));
    assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
    assertThat(inbox.claim(scope, other)).isEqualTo(FIRST);
    inbox.complete(scope, other.id());
    transaction.commit();
    assertThat(bookings.count(order(other))).isEqualTo(1);
    assertThat(claimAlone(other)).isEqualTo(COMPLETED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneOfManyConcurrentClaimsGetsTheMessage(boolean retried) throws Exception {
    for (int round = 0; round < 5; round++) {
      InboxMessage wanted = message("wanted " + round);
      if (retried) {
        inbox.fail(scope, wanted, new IllegalStateException());
      }
      List<InboxClaim> claims = claimTogether(32, i -> wanted);

      assertThat(claims).filteredOn(InboxClaim.Claimed.class::isInstance).hasSize(1);
      assertThat(claims).filteredOn(IN_PROGRESS::equals).hasSize(31);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void concurrentClaimsOfDifferentMessagesAllSucceed(boolean retried) throws Exception {
    for (int round = 0; round < 5; round++) {
      String prefix = round + "-";
      if (retried) {
        IntStream.range(0, 32)
            .forEach(i -> inbox.fail(scope, message(prefix + i), new IllegalStateException()));
      }
      List<InboxClaim> claims = claimTogether(32, i -> message(prefix + i));

      assertThat(claims).allMatch(new InboxClaim.Claimed(retried ? 2 : 1)::equals);
    }
  }

  /** The claims hold their locks at the same time, like 32 deliveries of the same message. */
  @Test
  void concurrentClaimsOfACompletedMessageReturnAlreadyCompleted() throws Exception {
    transaction.begin();
    inbox.claim(scope, message);
    inbox.complete(scope, message.id());
    transaction.commit();

    assertThat(claimTogether(32, i -> message)).containsOnly(COMPLETED);
  }

  @Test
  void concurrentClaimsOfADeadMessageReturnDead() {
    inbox.fail(scope, message, new IllegalStateException(), 1);

    assertThat(claimTogether(32, i -> message)).containsOnly(new InboxClaim.Dead());
  }

  /** Claims messages on several threads. Each transaction ends after all threads have claimed. */
  private List<InboxClaim> claimTogether(int threads, IntFunction<InboxMessage> of) {
    CountDownLatch claimed = new CountDownLatch(threads);
    return Together.call(
        threads,
        i -> {
          try {
            transactions.begin();
            try {
              InboxClaim claim = inbox.claim(scope, of.apply(i));
              claimed.countDown();
              claimed.await(30, TimeUnit.SECONDS);
              if (claim instanceof InboxClaim.Claimed) {
                inbox.complete(scope, of.apply(i).id());
              }
              return claim;
            } finally {
              transactions.commit();
            }
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        });
  }

  @Test
  void repeatedProcessDoesNotRunTheHandlerAgain() throws Exception {
    transaction.begin();
    InboxOutcome<String> first =
        inbox.process(
            scope,
            message,
            attempt -> {
              bookings.book(order(message));
              return "attempt " + attempt;
            });
    transaction.commit();
    transaction.begin();
    InboxOutcome<String> second =
        inbox.process(
            scope,
            message,
            attempt -> {
              throw new AssertionError("handled twice");
            });
    transaction.rollback();

    assertThat(first).isEqualTo(new InboxOutcome.Processed<>("attempt 1"));
    assertThat(second).isEqualTo(new InboxOutcome.AlreadyCompleted<>());
    assertThat(bookings.count(order(message))).isEqualTo(1);
  }

  @Test
  void completeFailsIfTheTransactionHasNotClaimedTheMessage() throws Exception {
    inbox.fail(scope, message, new IllegalStateException());
    transaction.begin();
    assertThatThrownBy(() -> inbox.complete(scope, message.id()))
        .isInstanceOf(NotClaimedException.class);
    assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
    transaction.rollback();

    transaction.begin();
    inbox.claim(scope, message);
    inbox.complete(scope, message.id());
    assertThatThrownBy(() -> inbox.complete(scope, message.id()))
        .isInstanceOf(NotClaimedException.class);
  }

  @Test
  void callsWithoutATransactionAreRefused() {
    assertThatThrownBy(() -> inbox.claim(scope, message))
        .isInstanceOf(EJBTransactionRequiredException.class);
    assertThatThrownBy(() -> inbox.complete(scope, message.id()))
        .isInstanceOf(EJBTransactionRequiredException.class);
    assertThatThrownBy(() -> inbox.process(scope, message, attempt -> attempt))
        .isInstanceOf(EJBTransactionRequiredException.class);
  }

  /**
   * The guard records failures in such a synchronization. It must not wait for a connection while
   * its transaction still holds another one.
   */
  @Test
  void synchronizationThatIsNotInterposedRunsAfterTheConnectionIsReturned() throws Exception {
    List<Long> inUse = new ArrayList<>();
    for (int i = 0; i < 100 && !inUse.contains(0L); i++) {
      transaction.begin();
      transactions
          .getTransaction()
          .registerSynchronization(
              new Synchronization() {
                @Override
                public void beforeCompletion() {}

                @Override
                public void afterCompletion(int status) {
                  inUse.add(ServerFigures.count(ServerFigures.CONNECTIONS, "InUseCount"));
                }
              });
      inbox.claim(scope, message);
      transaction.rollback();
    }
    assertThat(inUse).as("connections in use, also by other tests").contains(0L);
  }
}
