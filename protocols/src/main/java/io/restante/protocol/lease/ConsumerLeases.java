package io.restante.protocol.lease;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.resource.MessageFeed;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Renews the leases of the messages that one consumer holds, until their settlement begins. */
public final class ConsumerLeases {
  /** If a remote consumer settles nothing for this time, it is taken for stuck. */
  public static final Duration STUCK_CONSUMER_TIMEOUT = Duration.ofMinutes(30);

  private static final Duration DEFAULT_LEASE_DURATION = Duration.ofSeconds(60);
  private static final Duration MAX_RENEWAL_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final LeaseOwner holder;
  private final MessageFeed feed;
  private final SettlementBatcher settlements;
  private final Set<Lease> held = new LinkedHashSet<>();
  private long lastProgress;
  private boolean watching;

  /** The right to one message. */
  public static final class Lease {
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

    public String token() {
      return token;
    }
  }

  public ConsumerLeases(LeaseOwner holder, MessageFeed feed) {
    this.holder = holder;
    this.feed = feed;
    this.settlements = new SettlementBatcher(holder, feed);
  }

  public Lease add(String token) {
    if (held.isEmpty()) {
      lastProgress = holder.now();
    }
    Lease lease = new Lease(token, holder.now(), feed.lease().orElse(DEFAULT_LEASE_DURATION));
    held.add(lease);
    watch();
    return lease;
  }

  /**
   * Settles a message.
   *
   * @param then gets the refusal, or null after the commit
   */
  public void settle(
      Lease lease, Settlement how, DeliverySettlement delivery, Consumer<RestanteException> then) {
    forget(lease);
    long from = feed.lease().isPresent() ? lease.begun : holder.now();
    settlements.add(
        new SettlementBatcher.PendingSettlement(
            how, delivery, from + lease.length.toNanos(), then));
  }

  public void release(Lease lease) {
    settle(lease, Settlement.RELEASE, DeliverySettlement.of(lease.token), refusal -> {});
  }

  /** Counts a failed attempt. */
  public void nack(Lease lease, String reason) {
    settle(
        lease, Settlement.NACK, new DeliverySettlement(lease.token, null, reason), refusal -> {});
  }

  /** Stops the renewals of a message. */
  public void forget(Lease lease) {
    held.remove(lease);
    lastProgress = holder.now();
  }

  public void submit() {
    settlements.submit();
  }

  /** Returns the number of leases and unfinished settlements. */
  public int size() {
    return held.size() + settlements.unfinished();
  }

  public boolean isSettling() {
    return settlements.unfinished() > 0;
  }

  private void watch() {
    if (!watching && !held.isEmpty() && feed.lease().isPresent()) {
      watching = true;
      Duration step = feed.lease().get().dividedBy(8);
      holder.later(
          step.compareTo(MAX_RENEWAL_CHECK_INTERVAL) < 0 ? step : MAX_RENEWAL_CHECK_INTERVAL,
          this::renewDue);
    }
  }

  private void renewDue() {
    watching = false;
    if (!holder.isStuck(lastProgress)) {
      for (Lease lease : held) {
        if (!lease.renewing && holder.isOver(lease.length.dividedBy(2), lease.begun)) {
          renew(lease);
        }
      }
      submit();
    }
    watch();
  }

  private void renew(Lease lease) {
    Duration length = feed.lease().orElseThrow();
    long asked = holder.now();
    lease.renewing = true;
    settlements.add(
        new SettlementBatcher.PendingSettlement(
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
  public boolean isShorterThan(Duration refused) {
    try {
      if (feed.lease().orElseThrow().equals(refused)) {
        feed.readSettings();
      }
      return feed.lease().orElseThrow().compareTo(refused) < 0;
    } catch (RuntimeException failure) {
      // The next attempt reads them again.
      return ErrorConditions.mayPass(ErrorConditions.refusal(failure));
    }
  }
}
