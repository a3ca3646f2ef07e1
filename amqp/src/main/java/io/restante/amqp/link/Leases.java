package io.restante.amqp.link;

import io.restante.amqp.Conditions;
import io.restante.amqp.resource.Feed;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** The messages that a link holds, until their settlement begins. Renews their leases. */
final class Leases {
  /** If a link settles nothing for this time, its consumer is taken for stuck. */
  static final Duration LONGEST_WORK = Duration.ofMinutes(30);

  private static final Duration WITHOUT_LEASE = Duration.ofSeconds(60);
  private static final Duration LONGEST_STEP = Duration.ofSeconds(1);

  private final Peer peer;
  private final Feed feed;
  private final Settlements settlements;
  private final Set<Lease> held = new LinkedHashSet<>();
  private long lastProgress;
  private boolean watching;

  /** The right to one message. */
  static final class Lease {
    private final String token;
    private long begun;
    private Duration length;

    /** Whether a renewal runs, or has failed for good. */
    private boolean renewing;

    private Lease(String token, long begun, Duration length) {
      this.token = token;
      this.begun = begun;
      this.length = length;
    }

    String token() {
      return token;
    }
  }

  Leases(Peer peer, Feed feed) {
    this.peer = peer;
    this.feed = feed;
    this.settlements = new Settlements(peer, feed);
  }

  Lease add(String token) {
    if (held.isEmpty()) {
      lastProgress = peer.now();
    }
    Lease lease = new Lease(token, peer.now(), feed.lease().orElse(WITHOUT_LEASE));
    held.add(lease);
    watch();
    return lease;
  }

  /**
   * Settles a message.
   *
   * @param then gets the refusal, or null after the commit
   */
  void settle(
      Lease lease, Settlement how, DeliverySettlement delivery, Consumer<RestanteException> then) {
    forget(lease);
    long from = feed.lease().isPresent() ? lease.begun : peer.now();
    settlements.add(new Settlements.Wanted(how, delivery, from + lease.length.toNanos(), then));
  }

  void release(Lease lease) {
    settle(lease, Settlement.RELEASE, DeliverySettlement.of(lease.token), refusal -> {});
  }

  /** Counts a failed attempt. */
  void nack(Lease lease, String reason) {
    settle(
        lease, Settlement.NACK, new DeliverySettlement(lease.token, null, reason), refusal -> {});
  }

  /** Stops the renewals of a message. */
  void forget(Lease lease) {
    held.remove(lease);
    lastProgress = peer.now();
  }

  void submit() {
    settlements.submit();
  }

  /** Returns the number of leases and unfinished settlements. */
  int size() {
    return held.size() + settlements.unfinished();
  }

  boolean isSettling() {
    return settlements.unfinished() > 0;
  }

  private void watch() {
    if (!watching && !held.isEmpty() && feed.lease().isPresent()) {
      watching = true;
      Duration step = feed.lease().get().dividedBy(8);
      peer.later(step.compareTo(LONGEST_STEP) < 0 ? step : LONGEST_STEP, this::renewDue);
    }
  }

  private void renewDue() {
    watching = false;
    if (!peer.isOver(LONGEST_WORK, lastProgress)) {
      for (Lease lease : held) {
        if (!lease.renewing && peer.isOver(lease.length.dividedBy(2), lease.begun)) {
          renew(lease);
        }
      }
      submit();
    }
    watch();
  }

  private void renew(Lease lease) {
    Duration length = feed.lease().orElseThrow();
    long asked = peer.now();
    lease.renewing = true;
    settlements.add(
        new Settlements.Wanted(
            Settlement.RENEW,
            new DeliverySettlement(lease.token, length, null),
            lease.begun + lease.length.toNanos(),
            refusal -> {
              if (refusal == null) {
                lease.begun = asked;
                lease.length = length;
                lease.renewing = false;
              } else if (refusal.code() == ErrorCode.VALIDATION_FAILED) {
                lease.renewing = !isShorterThan(length);
              }
            }));
  }

  /** Returns true if the resource now allows only shorter leases than a refused one. */
  boolean isShorterThan(Duration refused) {
    try {
      if (feed.lease().orElseThrow().equals(refused)) {
        feed.readSettings();
      }
      return feed.lease().orElseThrow().compareTo(refused) < 0;
    } catch (RuntimeException failure) {
      // The next attempt reads them again.
      return Conditions.mayPass(Conditions.refusal(failure));
    }
  }
}
