package io.restante.queue.message;

import static io.restante.error.ErrorCode.CONFLICT;
import static io.restante.error.ErrorCode.LEASE_EXPIRED;
import static io.restante.error.ErrorCode.RESOURCE_EXHAUSTED;
import static io.restante.error.ErrorCode.REVISION_CONFLICT;
import static io.restante.error.ErrorCode.STALE_LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.queue.MessageState;
import io.restante.queue.Policies;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryJitter;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

class QueueMessageTest {
  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration LEASE = Duration.ofSeconds(30);
  private static final Random RANDOM = new Random(1);

  private final QueueCounterRow counters = new QueueCounterRow();
  private QueuePolicy policy = QueuePolicy.DEFAULT;
  private Instant now = T0;

  @Test
  void eachTransitionRaisesTheStateVersion() {
    ChangingMessage message = enqueue(null, null);
    requireState(message, MessageState.READY, 1);

    long first = lease(message);
    requireState(message, MessageState.LEASED, 2);
    message.renew(first, LEASE, now);
    requireState(message, MessageState.LEASED, 3);
    message.renew(first, LEASE, now);
    requireState(message, MessageState.LEASED, 4);

    after(LEASE);
    message.applyDueTransition(policy, RANDOM, now);
    requireState(message, MessageState.READY, 5);

    long second = lease(message);
    requireState(message, MessageState.LEASED, 6);
    message.ack(second, now);
    requireState(message, MessageState.ACKED, 7);
    assertThat(message.present().attempts()).isEqualTo(2);
    assertThat(counters.isEmpty()).isTrue();
  }

  @Test
  void leaseExpiresAtItsDeadline() {
    ChangingMessage message = enqueue(null, null);
    long lease = lease(message);

    after(LEASE.minusMillis(100));
    message.renew(lease, LEASE, now);
    after(LEASE);

    requireRefused(LEASE_EXPIRED, () -> message.ack(lease, now));
    requireRefused(LEASE_EXPIRED, () -> message.release(lease, now));
    requireRefused(LEASE_EXPIRED, () -> nack(message, lease));
    requireRefused(LEASE_EXPIRED, () -> message.renew(lease, LEASE, now));
    assertThat(message.present().attempts()).isEqualTo(1);
  }

  @Test
  void lostLeaseIsStale() {
    ChangingMessage message = enqueue(null, null);
    long expired = lease(message);
    after(LEASE);
    message.applyDueTransition(policy, RANDOM, now);
    requireStale(message, expired);

    long released = lease(message);
    message.release(released, now);
    requireStale(message, released);

    long present = lease(message);
    requireStale(message, expired);
    requireStale(message, released);
    message.renew(present, LEASE, now);

    message.cancel(message.stateVersion(), message.generation(), now);
    requireStale(message, present);
  }

  @Test
  void releasedMessageKeepsItsPlaceAndLosesNoAttempt() {
    ChangingMessage message = enqueue(null, null);
    long place = message.present().place();

    message.release(lease(message), now);

    assertThat(message.present().attempts()).isZero();
    assertThat(message.present().place()).isEqualTo(place);
  }

  @Test
  void failedMessageIsRetriedWithGrowingDelaysAndThenParked() {
    ChangingMessage message = enqueue(null, null);
    for (int attempt = 1; attempt < policy.maxAttempts(); attempt++) {
      nack(message, lease(message));
      Duration delay = Duration.ofSeconds(1L << (attempt - 1));
      assertThat(message.state()).isEqualTo(MessageState.SCHEDULED);
      assertThat(message.until()).isEqualTo(now.plus(delay));
      after(delay);
      message.applyDueTransition(policy, RANDOM, now);
    }

    nack(message, lease(message));

    assertThat(message.state()).isEqualTo(MessageState.DEAD_LETTERED);
    assertThat(message.present().reason()).isEqualTo("FAILED");
    assertThat(counters.counters().deadLetterMessages()).isEqualTo(1);
    assertThat(counters.counters().storedMessages()).isEqualTo(1);
  }

  @Test
  void messageIsParkedWhenItsLastLeaseExpires() {
    policy = withAttempts(1);
    ChangingMessage message = enqueue(null, null);
    lease(message);

    after(LEASE);
    message.applyDueTransition(policy, RANDOM, now);

    assertThat(message.state()).isEqualTo(MessageState.DEAD_LETTERED);
    assertThat(message.present().reason()).isEqualTo("LEASE_EXPIRED");
  }

  @Test
  void damagedMessageIsParkedWithoutAnAttempt() {
    ChangingMessage message = enqueue(null, null);

    message.parkDamaged(policy, now);

    assertThat(message.state()).isEqualTo(MessageState.DEAD_LETTERED);
    assertThat(message.present().reason()).isEqualTo("STORAGE_DAMAGED");
    assertThat(message.present().attempts()).isZero();
    assertThat(counters.counters().deadLetterMessages()).isEqualTo(1);
    assertThat(counters.inFlightMessages()).isZero();
  }

  @Test
  void onlyReadyMessagesCanBeLeased() {
    policy = withAttempts(1);
    ChangingMessage message = enqueue(null, null);
    long lease = lease(message);
    requireRefused(CONFLICT, () -> lease(message));
    message.release(lease, now);
    nack(message, lease(message));
    requireRefused(CONFLICT, () -> lease(message));
    message.redrive(message.stateVersion(), 1, now);
    lease(message);
    message.cancel(message.stateVersion(), 2, now);
    requireRefused(CONFLICT, () -> lease(message));
  }

  @Test
  void deadLetterWaitsUntilThereIsRoomToParkIt() {
    policy = withAttempts(1, 1L);
    ChangingMessage first = enqueue(null, null);
    nack(first, lease(first));
    ChangingMessage second = enqueue(null, null);
    nack(second, lease(second));
    assertThat(second.state()).isEqualTo(MessageState.PENDING_DEAD_LETTER);
    requireRefused(RESOURCE_EXHAUSTED, () -> second.parkPending(3, 1, policy, now));

    first.cancel(first.stateVersion(), 1, now);
    second.parkPending(3, 1, policy, now);

    assertThat(second.state()).isEqualTo(MessageState.DEAD_LETTERED);
    assertThat(counters.counters().deadLetterMessages()).isEqualTo(1);
    assertThat(counters.counters().storedMessages()).isEqualTo(1);
  }

  @Test
  void expiredDeadLetterIsNotParkedEvenIfThereIsRoom() {
    policy = withAttempts(1, 1L);
    ChangingMessage first = enqueue(null, null);
    nack(first, lease(first));
    ChangingMessage second = enqueue(null, T0.plusSeconds(60));
    nack(second, lease(second));
    first.cancel(first.stateVersion(), 1, now);
    after(Duration.ofSeconds(60));

    requireRefused(CONFLICT, () -> second.parkPending(3, 1, policy, now));
    requireState(second, MessageState.PENDING_DEAD_LETTER, 3);
    second.cancel(3, 1, now);

    assertThat(counters.isEmpty()).isTrue();
  }

  @Test
  void messageThatWaitsToBeParkedNamesTheReachedLimit() {
    policy = Policies.ofBytes(withAttempts(1, 2L), 1_000, 1_000, 150L, 500);
    ChangingMessage parked = enqueue(null, null);
    nack(parked, lease(parked));
    ChangingMessage pending = enqueue(null, null);
    nack(pending, lease(pending));

    assertThat(limit(pending)).isEqualTo("maxDeadLetterBytes");
    policy = withAttempts(1, 1L);
    assertThat(limit(pending)).isEqualTo("maxDeadLetterMessages");
    policy = Policies.with(1, RetryJitter.NONE, null, 1);
    assertThat(limit(pending)).isEqualTo("maxStoredMessages");
    policy = Policies.ofBytes(withAttempts(1), 150, 1_000, null, 100);
    assertThat(limit(pending)).isEqualTo("maxStoredBytes");
    policy = withAttempts(1, 2L);
    assertThat(limit(pending)).isNull();
    assertThat(LeaseObstacle.find(pending.present(), policy, counters.counters()).why())
        .isEqualTo(LeaseObstacle.Obstacle.PARKED);
  }

  @Test
  void deadLettersHaveTheirOwnLimitInBytes() {
    policy = Policies.ofBytes(withAttempts(1, 5L), 1_000, 1_000, 199L, 500);
    ChangingMessage first = enqueue(null, null);
    nack(first, lease(first));
    ChangingMessage second = enqueue(null, null);
    nack(second, lease(second));

    assertThat(first.state()).isEqualTo(MessageState.DEAD_LETTERED);
    assertThat(second.state()).isEqualTo(MessageState.PENDING_DEAD_LETTER);
    policy = Policies.ofBytes(withAttempts(1, 5L), 1_000, 1_000, 200L, 500);
    second.parkPending(3, 1, policy, now);
    assertThat(counters.counters().deadLetterBytes()).isEqualTo(200);
  }

  @Test
  void retryDelayIsDrawnOnceAfterAFailedAttempt() {
    policy = Policies.with(5, RetryJitter.FULL, null, 1_000);
    for (int seed = 0; seed < 100; seed++) {
      ChangingMessage message = enqueue(null, null);
      message.nack(lease(message), policy, new Random(seed), now);
      requireRetryAfterDrawnDelay(message, new Random(seed));
    }
  }

  @Test
  void retryDelayIsDrawnOnceAfterAnExpiredLease() {
    policy = Policies.with(5, RetryJitter.FULL, null, 1_000);
    for (int seed = 0; seed < 100; seed++) {
      ChangingMessage message = enqueue(null, null);
      lease(message);
      after(LEASE);
      message.applyDueTransition(policy, new Random(seed), now);
      assertThat(message.present().reason()).isEqualTo("LEASE_EXPIRED");
      requireRetryAfterDrawnDelay(message, new Random(seed));
    }
  }

  /**
   * Requires that the message is ready after the drawn delay, and not before. No other delay is
   * drawn.
   */
  private void requireRetryAfterDrawnDelay(ChangingMessage message, Random same) {
    Instant drawn = now.plus(policy.retry().randomDelay(1, same));
    assertThat(message.state()).isEqualTo(MessageState.SCHEDULED);
    assertThat(message.until()).isEqualTo(drawn).isAfter(now);
    assertThat(message.until()).isBeforeOrEqualTo(now.plus(policy.retry().delay(1)));
    long version = message.stateVersion();

    message.applyDueTransition(policy, RANDOM, drawn.minusMillis(1));
    requireState(message, MessageState.SCHEDULED, version);
    assertThat(message.until()).isEqualTo(drawn);
    message.applyDueTransition(policy, RANDOM, drawn);
    requireState(message, MessageState.READY, version + 1);
  }

  private String limit(ChangingMessage message) {
    return LeaseObstacle.find(message.present(), policy, counters.counters()).limit();
  }

  @Test
  void redriveMakesEarlierLeasesStale() {
    policy = withAttempts(1);
    ChangingMessage message = enqueue(null, null);
    long old = lease(message);
    nack(message, old);
    long sequence = message.present().sequence();
    long place = message.present().place();

    message.redrive(message.stateVersion(), 1, now);

    requireState(message, MessageState.READY, 4);
    assertThat(message.generation()).isEqualTo(2);
    assertThat(message.present().attempts()).isZero();
    assertThat(message.present().sequence()).isEqualTo(sequence);
    assertThat(message.present().place()).isGreaterThan(place);
    assertThat(counters.counters().deadLetterMessages()).isZero();
    lease(message);
    requireStale(message, old);
  }

  @Test
  void expiredDeadLetterCanOnlyBeCancelled() {
    policy = withAttempts(1);
    ChangingMessage message = enqueue(null, T0.plusSeconds(60));
    nack(message, lease(message));
    after(Duration.ofSeconds(60));
    message.applyDueTransition(policy, RANDOM, now);
    assertThat(message.state()).isEqualTo(MessageState.DEAD_LETTERED);

    requireRefused(CONFLICT, () -> message.redrive(3, 1, now));
    message.cancel(3, 1, now);

    assertThat(counters.isEmpty()).isTrue();
  }

  @Test
  void operationsOfAdministratorsNeedTheRightVersionAndState() {
    ChangingMessage message = enqueue(null, null);

    requireRefused(REVISION_CONFLICT, () -> message.cancel(2, 1, now));
    requireRefused(REVISION_CONFLICT, () -> message.cancel(1, 2, now));
    assertThatThrownBy(() -> message.cancel(0, 1, now))
        .isInstanceOf(ValidationFailedException.class);
    requireRefused(CONFLICT, () -> message.redrive(1, 1, now));
    requireRefused(CONFLICT, () -> message.parkPending(1, 1, policy, now));
    message.cancel(1, 1, now);
    requireRefused(CONFLICT, () -> message.cancel(2, 1, now));
  }

  @Test
  void expiredMessageIsNotRetriedWhenItsLeaseExpires() {
    ChangingMessage message = enqueue(null, T0.plusSeconds(10));
    long lease = lease(message);
    after(Duration.ofSeconds(20));
    message.renew(lease, LEASE, now);
    after(LEASE);

    message.applyDueTransition(policy, RANDOM, now);

    assertThat(message.state()).isEqualTo(MessageState.EXPIRED);
    assertThat(counters.isEmpty()).isTrue();
  }

  @Test
  void messageThatExpiresWhileLeasedCanBeAcknowledged() {
    ChangingMessage message = enqueue(null, T0.plusSeconds(10));
    long lease = lease(message);
    after(Duration.ofSeconds(20));

    message.ack(lease, now);

    assertThat(message.state()).isEqualTo(MessageState.ACKED);
  }

  @Test
  void scheduledMessageGoesToTheEndOfTheQueueWhenItIsReady() {
    ChangingMessage later = enqueue(T0.plusSeconds(5), null);
    ChangingMessage ready = enqueue(null, null);
    after(Duration.ofSeconds(5));

    later.applyDueTransition(policy, RANDOM, now);

    assertThat(later.state()).isEqualTo(MessageState.READY);
    assertThat(later.present().place()).isGreaterThan(ready.present().place());
    assertThat(later.present().sequence()).isLessThan(ready.present().sequence());
  }

  @Test
  void messageThatCouldNeverBeLeasedIsRefused() {
    assertThatThrownBy(() -> enqueue(null, T0)).isInstanceOf(ValidationFailedException.class);
    assertThatThrownBy(() -> enqueue(T0.plusSeconds(2), T0.plusSeconds(2)))
        .isInstanceOf(ValidationFailedException.class);
    assertThat(counters.isEmpty()).isTrue();
  }

  private ChangingMessage enqueue(Instant notBefore, Instant expiresAt) {
    return new ChangingMessage(
        PlainTerms.of("m", 100, notBefore, expiresAt), policy, counters, now);
  }

  private long lease(ChangingMessage message) {
    return message.lease(LEASE, now);
  }

  private void nack(ChangingMessage message, long lease) {
    message.nack(lease, policy, RANDOM, now);
  }

  private void after(Duration time) {
    now = now.plus(time);
  }

  private void requireStale(ChangingMessage message, long lease) {
    long version = message.stateVersion();
    requireRefused(STALE_LEASE, () -> message.ack(lease, now));
    requireRefused(STALE_LEASE, () -> nack(message, lease));
    requireRefused(STALE_LEASE, () -> message.renew(lease, LEASE, now));
    requireRefused(STALE_LEASE, () -> message.release(lease, now));
    assertThat(message.stateVersion()).isEqualTo(version);
  }

  private static void requireRefused(ErrorCode code, Runnable operation) {
    assertThatThrownBy(operation::run)
        .isInstanceOfSatisfying(
            RestanteException.class, refusal -> assertThat(refusal.code()).isEqualTo(code));
  }

  private static void requireState(ChangingMessage message, MessageState state, long version) {
    assertThat(message.state()).isEqualTo(state);
    assertThat(message.stateVersion()).isEqualTo(version);
  }

  private static QueuePolicy withAttempts(int maxAttempts) {
    return withAttempts(maxAttempts, null);
  }

  private static QueuePolicy withAttempts(int maxAttempts, Long deadLetters) {
    return Policies.with(maxAttempts, RetryJitter.NONE, deadLetters, 1_000);
  }
}
