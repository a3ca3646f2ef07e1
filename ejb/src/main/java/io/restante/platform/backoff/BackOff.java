package io.restante.platform.backoff;

import io.restante.platform.http.RetryAfter;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * The exponential back-off of a forward or a push, as columns of its row. After a failed send, no
 * node sends until {@code nextAt}. Then one node sends a probe. The back-off ends when the target
 * accepts a message, or when no message is left to send.
 *
 * @param revision rises with each change of the settings or of the back-off
 * @param acceptedAt when the target last accepted a message, exact to 10 seconds; or null
 */
@Embeddable
public record BackOff(
    long revision,
    @Column(name = "accepted_at") Instant acceptedAt,
    @Column(name = "failing_since") Instant failingSince,
    int failures,
    @Column(name = "last_error") String lastError,
    @Column(name = "next_at") Instant nextAt) {

  /** The state before the first settings. */
  public static final BackOff NEW = new BackOff(0, null, null, 0, null, null);

  private static final Duration INITIAL_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofMinutes(5);
  private static final int MAX_DOUBLINGS = 9;
  private static final Duration ACCEPTED_PRECISION = Duration.ofSeconds(10);

  public boolean isFailing() {
    return failures > 0;
  }

  /** Returns the state for operators, or null if there is no back-off. */
  public Failing failing() {
    return Failing.of(lastError, failingSince, nextAt);
  }

  public boolean isDue(Instant now) {
    return nextAt == null || !nextAt.isAfter(now);
  }

  /** Returns false if the row need not be locked after a send. */
  public boolean isChangedBy(SendReport report, Instant now) {
    return isFailing()
        || report.failure() != null
        || (report.accepted()
            && (acceptedAt == null || !acceptedAt.plus(ACCEPTED_PRECISION).isAfter(now)));
  }

  /** Returns the state without a back-off, as after new settings. */
  public BackOff ended() {
    return new BackOff(revision + 1, acceptedAt, null, 0, null, null);
  }

  /**
   * Moves the next probe, if there is a back-off. A probe moves it behind its own end, so that no
   * other one begins.
   */
  public BackOff withProbeAt(Instant time) {
    return isFailing()
        ? new BackOff(revision + 1, acceptedAt, failingSince, failures, lastError, time)
        : this;
  }

  /**
   * Returns the state after a send. Of sends that fail together, only the first one counts. The
   * others can only extend the wait, if the target asks for that.
   *
   * @param begunAt the revision at which the send began
   */
  public BackOff after(SendReport report, long begunAt, Instant now) {
    BackOff next =
        report.accepted()
            ? new BackOff(revision, now, failingSince, failures, lastError, nextAt)
            : this;
    if (begunAt != revision) {
      boolean extended =
          isFailing()
              && report.retryAfter() != null
              && now.plus(waitAfter(report, 0)).isAfter(nextAt);
      return extended ? next.withProbeAt(now.plus(waitAfter(report, 0))) : next;
    }
    if (report.passed() && isFailing()) {
      next = next.ended();
    }
    // If the probe has decided nothing, the next one may begin.
    return report.failure() == null ? next.withProbeAt(now) : next.afterFailure(report, now);
  }

  /**
   * Logs the begin or the end of a back-off.
   *
   * @param subject the name of the forward or push
   */
  public void logChange(BackOff before, Logger log, String subject) {
    if (isFailing() && !before.isFailing()) {
      log.warnf("%s cannot send: %s. Restante tries again.", subject, lastError);
    } else if (before.isFailing() && !isFailing()) {
      log.infof("%s continues.", subject);
    }
  }

  private BackOff afterFailure(SendReport report, Instant now) {
    int before = Math.min(failures, report.keptFailures());
    return new BackOff(
        revision + 1,
        acceptedAt,
        isFailing() ? failingSince : now,
        before + 1,
        report.failure(),
        now.plus(waitAfter(report, before)));
  }

  private static Duration waitAfter(SendReport report, int earlierFailures) {
    return report.retryAfter() == null
        ? within(
            INITIAL_DELAY.multipliedBy(1L << Math.min(earlierFailures, MAX_DOUBLINGS)), MAX_DELAY)
        : within(report.retryAfter(), RetryAfter.MAX_DELAY);
  }

  /** Returns a wait of at least one second. */
  public static Duration within(Duration wait, Duration longest) {
    return Collections.min(List.of(Collections.max(List.of(INITIAL_DELAY, wait)), longest));
  }
}
