package io.restante.transfer;

import io.restante.access.Caller;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * The forward of a queue. It runs until a batch fails. Then it backs off: no node receives until
 * {@code nextAt}, when one node sends one batch as a trial. The back-off ends when the target
 * accepts a message, or when no message is left to send.
 */
@Entity
@Table(name = "queue_forward")
public class Forward {
  private static final Duration FIRST_WAIT = Duration.ofSeconds(1);
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);
  private static final int MAX_DOUBLINGS = 9;
  private static final Duration TRIAL = Duration.ofSeconds(60);
  private static final Duration ACCEPTED_PRECISION = Duration.ofSeconds(10);

  @Id
  @Column(name = "queue_id")
  private long queueId;

  private String peer;
  private String domain;
  private String queue;
  private String prefix;

  @Column(name = "since_fence")
  private long sinceFence;

  @Column(name = "runs_as")
  private String runsAs;

  private long revision;

  @Column(name = "created_at")
  private Instant createdAt;

  @Column(name = "accepted_at")
  private Instant acceptedAt;

  @Column(name = "failing_since")
  private Instant failingSince;

  private int failures;

  @Column(name = "last_error")
  private String lastError;

  @Column(name = "next_at")
  private Instant nextAt;

  protected Forward() {}

  Forward(long queueId, Instant now) {
    this.queueId = queueId;
    this.createdAt = now;
  }

  long queueId() {
    return queueId;
  }

  long revision() {
    return revision;
  }

  ForwardTarget target() {
    return new ForwardTarget(peer, domain, queue, prefix);
  }

  Caller runsAs() {
    return new Caller(runsAs);
  }

  boolean isFailing() {
    return failures > 0;
  }

  boolean isDue(Instant now) {
    return nextAt == null || !nextAt.isAfter(now);
  }

  /** Returns true if a lease began before the last change of target or prefix. */
  boolean hasChangedSince(long fence) {
    return fence < sinceFence;
  }

  /**
   * Replaces the settings, and ends the back-off.
   *
   * @param nextFence the next fence of the queue, which must be locked
   */
  void replace(ForwardTarget target, Caller caller, long nextFence) {
    if (revision == 0 || !target.equals(target())) {
      sinceFence = nextFence;
    }
    peer = target.peer();
    domain = target.domain();
    queue = target.queue();
    prefix = target.prefix();
    runsAs = caller.principalId();
    endBackOff();
  }

  /** Keeps other batches from beginning while the trial runs. */
  void beginTrial(Instant now) {
    nextAt = now.plus(TRIAL);
    revision++;
  }

  /** Allows the next trial at once, if the forward backs off. */
  void retry(Instant now) {
    if (isFailing()) {
      nextAt = now;
      revision++;
    }
  }

  /** Returns false if the row need not be locked after a batch. */
  boolean isChangedBy(BatchResult result, Instant now) {
    return isFailing()
        || result.failure() != null
        || (result.accepted()
            && (acceptedAt == null || !acceptedAt.plus(ACCEPTED_PRECISION).isAfter(now)));
  }

  /**
   * Applies the result of a batch. Of batches that fail together, only the first one counts.
   *
   * @param begunAt the revision at which the batch began
   */
  void apply(BatchResult result, long begunAt, Instant now) {
    if (result.accepted()) {
      acceptedAt = now;
    }
    if (begunAt != revision) {
      return;
    }
    if ((result.accepted() || result.idle()) && isFailing()) {
      endBackOff();
    }
    if (result.failure() == null) {
      // If the trial has decided nothing, the next one may begin.
      retry(now);
    } else {
      backOff(result.failure(), now);
    }
  }

  ForwardState state() {
    return new ForwardState(
        peer,
        domain,
        queue,
        prefix,
        runsAs,
        createdAt,
        acceptedAt,
        isFailing() ? new ForwardState.Failing(lastError, failingSince, nextAt) : null);
  }

  private void backOff(SendResult failure, Instant now) {
    Duration wait =
        failure.retryAfter() == null
            ? FIRST_WAIT.multipliedBy(1L << Math.min(failures, MAX_DOUBLINGS))
            : Collections.max(List.of(FIRST_WAIT, failure.retryAfter()));
    nextAt = now.plus(Collections.min(List.of(wait, LONGEST_WAIT)));
    failingSince = isFailing() ? failingSince : now;
    lastError = failure.code();
    failures++;
    revision++;
  }

  private void endBackOff() {
    failures = 0;
    failingSince = null;
    lastError = null;
    nextAt = null;
    revision++;
  }
}
