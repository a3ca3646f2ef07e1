package io.restante.delivery.push.outcome;

import io.restante.platform.backoff.BackOff;
import io.restante.platform.backoff.SendReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Tells an outage of the endpoint from messages that fail, for one push on this node. An outage
 * must cost no attempts, and failing messages must not hold up the others. Only a message that
 * passes shows which of the two it is.
 *
 * <p>So during a {@linkplain CallFailureCause#isDoubtful doubtful} back-off, the push probes in
 * rounds of growing size. Each failed message is postponed without an attempt, so that the next
 * call has another one. ADR 54 has the reasons for the numbers.
 */
public final class OutageRules {
  /** If the endpoint has just accepted a message, single failures begin no back-off. */
  private static final Duration RECENT_SUCCESS_WINDOW = Duration.ofSeconds(2);

  /** The rounds have 1, 4, 16, 64, 256 and then 1,024 failures. */
  private static final int GROWING_ROUNDS = 5;

  private static final Duration MAX_PROBE_DELAY = Duration.ofSeconds(10);
  private static final Duration MAX_REDELIVERY_DELAY = Duration.ofSeconds(30);

  /** After this time, some failures count although no message has passed. */
  private static final Duration GRACE_PERIOD = Duration.ofMinutes(2);

  private static final Duration COUNTED_FAILURE_INTERVAL = Duration.ofMinutes(1);

  private final CallHistory history = new CallHistory();

  /** The messages that have failed since the last success, outside a back-off. */
  private final Set<Long> inARow = new HashSet<>();

  private long revision;
  private int failuresOfRound;
  private Instant passedAt = Instant.EPOCH;

  /** The only message that was probed since {@link #aloneSince}, or null. */
  private Long alone;

  private Instant aloneSince;

  /** When the next failure of a back-off counts, or null. */
  private Instant nextCounted;

  /**
   * A call that has begun.
   *
   * @param message its sequence or position
   * @param backOff the state of the push at that time
   */
  public record Call(long message, long number, BackOff backOff) {}

  /**
   * What follows from a call.
   *
   * @param result for the message
   * @param report for the back-off
   */
  public record Verdict(CallResult result, SendReport report) {}

  /** Takes the state of the push as it was just read. */
  public synchronized void follow(BackOff read) {
    if (read.revision() != revision) {
      revision = read.revision();
      inARow.clear();
      failuresOfRound = 0;
    }
    if (read.acceptedAt() != null && read.acceptedAt().isAfter(passedAt)) {
      passedAt = read.acceptedAt();
      history.passedElsewhere();
    }
    if (!read.isFailing()) {
      resetGracePeriod();
    }
  }

  public synchronized Call begin(long message, BackOff backOff) {
    return new Call(message, history.begin(), backOff);
  }

  public synchronized Verdict judge(Call call, CallResult result, Instant now) {
    return switch (result.outcome()) {
      case ACKED -> passed(call, new Verdict(result, SendReport.ACCEPTED), now);
      // An endpoint that refuses one message for good is at work.
      case PARKED -> passed(call, new Verdict(result, SendReport.IDLE), now);
      case RELEASED -> released(call, result);
      case NACKED -> {
        Verdict verdict =
            call.backOff().isFailing()
                ? failedProbe(call, result, now)
                : failedCall(call, result, now);
        history.failed(call.message(), call.number());
        yield verdict;
      }
    };
  }

  private Verdict passed(Call call, Verdict verdict, Instant now) {
    history.passed(call.message(), call.number());
    inARow.clear();
    passedAt = now;
    return verdict;
  }

  private Verdict released(Call call, CallResult result) {
    if (result.code() == null) {
      return new Verdict(result, SendReport.UNDECIDED);
    }
    resetGracePeriod();
    SendReport report = SendReport.failed(result.code(), result.retryAfter());
    return new Verdict(
        result, CallFailureCause.isDoubtful(call.backOff()) ? report.keeping(0) : report);
  }

  /** Judges a failure outside a back-off. */
  private Verdict failedCall(Call call, CallResult result, Instant now) {
    CallFailureCause cause = CallFailureCause.of(result.code());
    boolean atFault =
        cause == CallFailureCause.GATEWAY
            ? history.otherPassedSinceLastFailure(call.message())
            : history.otherPassedSinceFirstFailure(call.message());
    if (!atFault && call.backOff().revision() == revision) {
      inARow.add(call.message());
    }
    int enough =
        now.isBefore(passedAt.plus(RECENT_SUCCESS_WINDOW))
            ? CallFailureCause.STATUS.inARow
            : cause.inARow;
    return new Verdict(
        atFault || cause != CallFailureCause.GATEWAY ? result : postponed(result, Duration.ZERO),
        report(call, result, !atFault && inARow.size() >= enough));
  }

  private Verdict failedProbe(Call call, CallResult result, Instant now) {
    BackOff backOff = call.backOff();
    boolean endsRound =
        !CallFailureCause.isDoubtful(backOff)
            || (backOff.revision() == revision
                && ++failuresOfRound
                    >= 1 << (2 * Math.min(backOff.failures() - 1, GROWING_ROUNDS)));
    boolean counts = failsAloneForLong(call, result, now);
    counts |= isNextCounted(result, now);
    return new Verdict(
        counts ? result : postponed(result, Duration.between(backOff.failingSince(), now)),
        report(call, result, endsRound));
  }

  /** Returns true if no other message can show whether the endpoint works. */
  private boolean failsAloneForLong(Call call, CallResult result, Instant now) {
    if (CallFailureCause.of(result.code()) == CallFailureCause.GATEWAY
        && !result.code().equals("HTTP_504")) {
      alone = null;
      return false;
    }
    if (!Objects.equals(alone, call.message())) {
      alone = call.message();
      aloneSince = now;
    }
    return !now.isBefore(aloneSince.plus(GRACE_PERIOD));
  }

  /** Counts one failure in a minute, so that a source with only failing messages is emptied. */
  private boolean isNextCounted(CallResult result, Instant now) {
    if (CallFailureCause.of(result.code()) == CallFailureCause.GATEWAY) {
      nextCounted = null;
    } else if (nextCounted == null) {
      nextCounted = now.plus(GRACE_PERIOD);
    } else if (!now.isBefore(nextCounted)) {
      nextCounted = now.plus(COUNTED_FAILURE_INTERVAL);
      return true;
    }
    return false;
  }

  private void resetGracePeriod() {
    alone = null;
    nextCounted = null;
  }

  private static CallResult postponed(CallResult result, Duration ageOfBackOff) {
    return result.postponedBy(BackOff.within(ageOfBackOff, MAX_REDELIVERY_DELAY));
  }

  private static SendReport report(Call call, CallResult result, boolean pauses) {
    if (!pauses && result.retryAfter() == null) {
      return SendReport.UNDECIDED;
    }
    boolean continues = CallFailureCause.isDoubtful(call.backOff());
    int rounds = continues ? Math.min(call.backOff().failures(), GROWING_ROUNDS) : 0;
    Duration pause = BackOff.within(Duration.ofSeconds(1L << rounds), MAX_PROBE_DELAY);
    SendReport report =
        SendReport.failed(result.code(), Objects.requireNonNullElse(result.retryAfter(), pause));
    return continues ? report : report.keeping(0);
  }
}
