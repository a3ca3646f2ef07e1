package io.restante.delivery.transfer;

import io.restante.access.Caller;
import io.restante.platform.backoff.BackOff;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/**
 * A forward, which moves the messages of a queue to a queue of this or another installation. Each
 * of its sends is one batch.
 */
@Entity
@Table(name = "queue_forward")
public class Forward {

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

  @Column(name = "created_at")
  private Instant createdAt;

  @Embedded private BackOff backOff = BackOff.NEW;

  protected Forward() {}

  Forward(long queueId, Instant now) {
    createdAt = now;
    this.queueId = queueId;
  }

  Caller runsAs() {
    return new Caller(runsAs);
  }

  BackOff backOff() {
    return backOff;
  }

  void changeBackOff(BackOff next) {
    backOff = next;
  }

  long queueId() {
    return queueId;
  }

  /**
   * Returns false if a row with the same id is another forward. A restore lets ids be used again.
   */
  boolean isSame(Forward other) {
    return createdAt.equals(other.createdAt);
  }

  ForwardTarget target() {
    return new ForwardTarget(peer, domain, queue, prefix);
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
    if (backOff.revision() == 0 || !target.equals(target())) {
      sinceFence = nextFence;
    }
    peer = target.peer();
    domain = target.domain();
    queue = target.queue();
    prefix = target.prefix();
    runsAs = caller.principalId();
    backOff = backOff.ended();
  }

  ForwardState state() {
    return new ForwardState(
        peer, domain, queue, prefix, runsAs, createdAt, backOff.acceptedAt(), backOff.failing());
  }
}
