package io.restante.queue.store;

import io.restante.access.Protection;
import io.restante.engine.body.ProtectionColumn;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.ResultRow;
import io.restante.queue.OnExpiry;
import io.restante.queue.ParkedHead;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.RetryJitter;
import io.restante.queue.message.QueueCounterRow;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntSupplier;

/** A queue and its policy. It changes only under the lock of its {@link QueueCounterRow}. */
@Entity
@Table(name = "queue")
public class Queue {
  public static final List<String> COLUMNS =
      List.of(
          "id",
          "domain_id",
          "name",
          "incarnation",
          "created_at",
          "paused",
          "max_attempts",
          "max_stored_messages",
          "max_stored_bytes",
          "max_in_flight_messages",
          "max_in_flight_bytes",
          "max_lease_seconds",
          "retry_base_millis",
          "retry_max_millis",
          "retry_factor",
          "retry_jitter",
          "max_dead_letter_messages",
          "max_dead_letter_bytes",
          "ordering",
          "parked_head",
          "payload_limit_bytes",
          "protection",
          "max_in_flight_per_key",
          "max_leases_per_second",
          "default_ttl_seconds",
          "parks_expired",
          "dead_letter_queue",
          "expiry_queue",
          "max_replace_delay_seconds",
          "is_last_value",
          "max_moves",
          "has_message_groups");

  /** The Retry-After of requests to a paused queue. */
  private static final Duration PAUSED_RETRY_AFTER = Duration.ofSeconds(30);

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private long id;

  @Column(name = "domain_id", updatable = false)
  private long domainId;

  @Column(updatable = false)
  private String name;

  /** Delivery tokens are valid for one incarnation. */
  private String incarnation;

  @Column(name = "max_attempts")
  private int maxAttempts;

  @Column(name = "max_stored_messages")
  private long maxStoredMessages;

  @Column(name = "max_stored_bytes")
  private long maxStoredBytes;

  @Column(name = "max_in_flight_messages")
  private long maxInFlightMessages;

  @Column(name = "max_in_flight_bytes")
  private long maxInFlightBytes;

  @Column(name = "max_lease_seconds")
  private int maxLeaseSeconds;

  @Column(name = "retry_base_millis")
  private long retryBaseMillis;

  @Column(name = "retry_max_millis")
  private long retryMaxMillis;

  @Column(name = "retry_factor")
  private double retryFactor;

  @Enumerated(EnumType.STRING)
  @Column(name = "retry_jitter")
  private RetryJitter retryJitter;

  @Column(name = "max_dead_letter_messages")
  private Long maxDeadLetterMessages;

  @Column(name = "max_dead_letter_bytes")
  private Long maxDeadLetterBytes;

  @Enumerated(EnumType.STRING)
  private QueueOrdering ordering;

  @Enumerated(EnumType.STRING)
  @Column(name = "parked_head")
  private ParkedHead parkedHead;

  @Column(name = "payload_limit_bytes")
  private int payloadLimitBytes;

  @Column(name = "max_in_flight_per_key")
  private Integer maxInFlightPerKey;

  @Column(name = "max_leases_per_second")
  private Double maxLeasesPerSecond;

  @Column(name = "default_ttl_seconds")
  private Long defaultTtlSeconds;

  @Column(name = "parks_expired")
  private boolean parksExpired;

  @Column(name = "dead_letter_queue")
  private String deadLetterQueue;

  @Column(name = "expiry_queue")
  private String expiryQueue;

  @Column(name = "max_replace_delay_seconds")
  private Long maxReplaceDelaySeconds;

  @Column(name = "is_last_value")
  private boolean lastValue;

  @Column(name = "max_moves")
  private Integer maxMoves;

  @Column(name = "has_message_groups")
  private boolean messageGroups;

  /**
   * Whether {@link #messageGroups} is the default of JMS, which no request has chosen. Only a
   * change of the policy reads it, so it is not among the {@link #COLUMNS}.
   */
  @Column(name = "has_default_groups")
  private boolean defaultGroups;

  private boolean paused;

  /** Only the overview reads it, so it is not among the {@link #COLUMNS}. */
  @Column(name = "paused_at")
  private Instant pausedAt;

  @Column(name = "created_at", updatable = false)
  private Instant createdAt;

  private String protection;

  protected Queue() {}

  public Queue(long domainId, String name, QueuePolicy policy, Instant createdAt) {
    this.domainId = domainId;
    this.name = name;
    this.incarnation = UUID.randomUUID().toString();
    this.createdAt = createdAt;
    apply(policy);
  }

  /** Reads a queue from the next columns of a row: {@link #COLUMNS}. */
  public Queue(ResultRow row) throws SQLException {
    id = row.number();
    domainId = row.number();
    name = row.text();
    incarnation = row.text();
    createdAt = row.instant();
    paused = row.flag();
    maxAttempts = row.integer();
    maxStoredMessages = row.number();
    maxStoredBytes = row.number();
    maxInFlightMessages = row.number();
    maxInFlightBytes = row.number();
    maxLeaseSeconds = row.integer();
    retryBaseMillis = row.number();
    retryMaxMillis = row.number();
    retryFactor = row.real();
    retryJitter = RetryJitter.valueOf(row.text());
    maxDeadLetterMessages = row.numberOrNull();
    maxDeadLetterBytes = row.numberOrNull();
    ordering = QueueOrdering.valueOf(row.text());
    parkedHead = ParkedHead.valueOf(row.text());
    payloadLimitBytes = row.integer();
    protection = row.text();
    maxInFlightPerKey = row.integerOrNull();
    maxLeasesPerSecond = row.realOrNull();
    defaultTtlSeconds = row.numberOrNull();
    parksExpired = row.flag();
    deadLetterQueue = row.text();
    expiryQueue = row.text();
    maxReplaceDelaySeconds = row.numberOrNull();
    lastValue = row.flag();
    maxMoves = row.integerOrNull();
    messageGroups = row.flag();
  }

  public Protection protection() {
    return ProtectionColumn.read(protection);
  }

  public void protect(Protection parts) {
    protection = ProtectionColumn.write(parts);
  }

  public Instant createdAt() {
    return createdAt;
  }

  public long id() {
    return id;
  }

  public String incarnation() {
    return incarnation;
  }

  /**
   * Returns the policy. If it was stored before a rule for policies existed, it gets the nearest
   * values that the rule allows. So the queue stores no message that could never be leased, and
   * each delay ends.
   */
  public QueuePolicy policy() {
    return new QueuePolicy(
        maxAttempts,
        maxStoredMessages,
        maxStoredBytes,
        maxInFlightMessages,
        maxInFlightBytes,
        maxLeaseSeconds,
        Math.min(retryBaseMillis, QueuePolicy.LONGEST_RETRY_MILLIS),
        Math.min(retryMaxMillis, QueuePolicy.LONGEST_RETRY_MILLIS),
        retryFactor,
        retryJitter,
        maxDeadLetterMessages,
        maxDeadLetterBytes,
        ordering,
        parkedHead,
        (int) Math.min(payloadLimitBytes, Math.min(maxStoredBytes, maxInFlightBytes)),
        maxInFlightPerKey,
        maxLeasesPerSecond,
        defaultTtlSeconds,
        parksExpired ? OnExpiry.PARK : null,
        deadLetterQueue,
        expiryQueue,
        maxReplaceDelaySeconds,
        lastValue ? true : null,
        maxMoves,
        messageGroups ? true : null);
  }

  /**
   * Changes the policy.
   *
   * @param largest returns the size of the largest unfinished message. It is called only if a
   *     message may be larger than the new limit of messages in flight
   * @throws RestanteException CONFLICT if the order of messages would change, or if a message could
   *     never be leased
   */
  public void change(QueuePolicy wanted, QueueCounterRow counters, IntSupplier largest) {
    policy().requireChangeable(wanted, counters.isEmpty());
    long limit = wanted.maxInFlightBytes();
    SendReservations reserved = counters.reservations();
    if (!reserved.isEmpty()
        && (wanted.ordering() != ordering
            || Objects.requireNonNullElse(wanted.messageGroups(), false) != messageGroups
            || limit < Math.min(maxInFlightBytes, reserved.largest()))) {
      throw SendReservations.conflict(ResourceKind.QUEUE);
    }
    if (limit < maxInFlightBytes
        && limit < Math.min(QueuePolicy.LARGEST_PAYLOAD_LIMIT, counters.storedBytes())) {
      requireDeliverable(largest.getAsInt(), limit);
    }
    apply(wanted);
  }

  /** Notes that no request has chosen the {@code messageGroups} of a new queue, if it has them. */
  public void beginDefaultGroups() {
    defaultGroups = messageGroups;
  }

  /** Notes that a request chooses the order. Returns the policy without default message groups. */
  public QueuePolicy endDefaultGroups() {
    QueuePolicy kept = defaultGroups ? policy().toBuilder().messageGroups(null).build() : policy();
    defaultGroups = false;
    return kept;
  }

  public void pause(Instant now) {
    if (!paused) {
      pausedAt = now;
    }
    paused = true;
  }

  public void resume() {
    paused = false;
    pausedAt = null;
  }

  /**
   * Requires that the queue is not paused.
   *
   * @throws RestanteException DISPATCH_PAUSED if it is
   */
  public void requireRunning() {
    if (paused) {
      throw new RestanteException(
          ErrorCode.DISPATCH_PAUSED,
          "The queue is paused. Repeat the request later.",
          PAUSED_RETRY_AFTER);
    }
  }

  public QueueState state(QueueAddress address, QueueCounterRow counters) {
    return new QueueState(
        address,
        policy(),
        paused,
        counters.isInconsistent(),
        counters.counters(),
        createdAt,
        counters.backlog(),
        protection(),
        counters.expiredMessages());
  }

  private static void requireDeliverable(int bytes, long limit) {
    if (bytes > limit) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The queue has a message of "
              + bytes
              + " bytes that could never be leased. maxInFlightBytes must not be less.");
    }
  }

  private void apply(QueuePolicy policy) {
    maxAttempts = policy.maxAttempts();
    maxStoredMessages = policy.maxStoredMessages();
    maxStoredBytes = policy.maxStoredBytes();
    maxInFlightMessages = policy.maxInFlightMessages();
    maxInFlightBytes = policy.maxInFlightBytes();
    maxLeaseSeconds = policy.maxLeaseSeconds();
    retryBaseMillis = policy.retryBaseMillis();
    retryMaxMillis = policy.retryMaxMillis();
    retryFactor = policy.retryFactor();
    retryJitter = policy.retryJitter();
    maxDeadLetterMessages = policy.maxDeadLetterMessages();
    maxDeadLetterBytes = policy.maxDeadLetterBytes();
    ordering = policy.ordering();
    parkedHead = policy.parkedHead();
    payloadLimitBytes = policy.payloadLimitBytes();
    maxInFlightPerKey = unlessZero(policy.maxInFlightPerKey());
    maxLeasesPerSecond = unlessZero(policy.maxLeasesPerSecond());
    defaultTtlSeconds = unlessZero(policy.defaultTtlSeconds());
    deadLetterQueue = unlessEmpty(policy.deadLetterQueue());
    expiryQueue = unlessEmpty(policy.expiryQueue());
    parksExpired = policy.onExpiry() == OnExpiry.PARK || expiryQueue != null;
    maxReplaceDelaySeconds = unlessZero(policy.maxReplaceDelaySeconds());
    lastValue = Objects.requireNonNullElse(policy.lastValue(), false);
    maxMoves = unlessZero(policy.maxMoves());
    messageGroups = Objects.requireNonNullElse(policy.messageGroups(), false);
  }

  private static <T extends Number> T unlessZero(T limit) {
    return limit == null || limit.doubleValue() == 0 ? null : limit;
  }

  private static String unlessEmpty(String name) {
    return name == null || name.isEmpty() ? null : name;
  }
}
