package io.restante.mailbox.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.outbox.OutboxIntent;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.MessageVolume;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.Acknowledgements;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.MailboxState;
import io.restante.mailbox.Retention;
import io.restante.mailbox.Submission;
import io.restante.platform.database.ResultRow;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * A mailbox: its settings, its counters and its next sequence. A transaction that changes the
 * mailbox or its envelopes loads it under its row lock.
 *
 * <p>Hibernate writes changed settings. Commands have a copy that Hibernate does not manage, and
 * {@link MailboxStore#saveCounters} writes its counters, with one statement for all mailboxes of a
 * transaction.
 */
@Entity
@Table(name = "mailbox")
public class Mailbox {
  /**
   * The columns of {@link #read}. The subqueries lock nothing, so the mailboxes of a domain do not
   * wait for each other.
   */
  static final String COLUMNS =
      """
      m.id, m.domain_id, m.name, m.retention, m.default_ttl_seconds, m.max_pending_count,
        m.max_pending_bytes, m.max_pending_count_per_sender, m.max_pending_bytes_per_sender,
        m.max_envelope_bytes, m.acknowledgements, m.encrypted, m.next_sequence, m.first_sequence,
        m.last_accepted_at, m.pending_count, m.pending_bytes, m.expired_count, m.opaque_id, m.created_at,
        m.quarantined_count, m.webhook, m.inconsistent_since, m.prepared, m.forwarded, IF(m.webhook,
          COALESCE((SELECT w.delay_seconds FROM mailbox_webhook w WHERE w.mailbox_id = m.id), 0),
          (SELECT d.delay_seconds FROM domain_webhook d WHERE d.domain_id = m.domain_id))\
      """;

  /** The Retry-After of requests that fail until an administrator repairs the mailbox. */
  private static final Duration REPAIR_RETRY_AFTER = Duration.ofMinutes(1);

  private static final int ACKNOWLEDGER_BYTES = 16;

  /**
   * {@link #firstSequence} is updated after the removal of each sequence that is a multiple of
   * this.
   */
  private static final int UPDATE_INTERVAL = 50;

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private long id;

  @Column(name = "domain_id", updatable = false)
  private long domainId;

  @Column(updatable = false)
  private String name;

  @Enumerated(EnumType.STRING)
  private Retention retention;

  @Column(name = "default_ttl_seconds")
  private Long defaultTtlSeconds;

  @Column(name = "max_pending_count")
  private long maxPendingCount;

  @Column(name = "max_pending_bytes")
  private long maxPendingBytes;

  /** Null if the mailbox has no such share. */
  @Column(name = "max_pending_count_per_sender")
  private Long maxPendingCountPerSender;

  @Column(name = "max_pending_bytes_per_sender")
  private Long maxPendingBytesPerSender;

  @Column(name = "max_envelope_bytes")
  private int maxEnvelopeBytes;

  @Enumerated(EnumType.STRING)
  private Acknowledgements acknowledgements;

  private boolean encrypted;

  @Column(name = "next_sequence", updatable = false)
  private long nextSequence;

  /** No pending envelope has a lower sequence, so reads begin here. */
  @Column(name = "first_sequence", updatable = false)
  private long firstSequence = 1;

  /** True if {@link #firstSequence} must be looked up again. */
  @Transient private boolean firstSequenceOutdated;

  @Column(name = "last_accepted_at", updatable = false)
  private Instant lastAcceptedAt;

  @Column(name = "pending_count", updatable = false)
  private long pendingCount;

  @Column(name = "pending_bytes", updatable = false)
  private long pendingBytes;

  @Column(name = "expired_count", updatable = false)
  private long expiredCount;

  /** The random part of {@link #acknowledgerTo}. */
  @Column(name = "opaque_id", updatable = false)
  private String opaqueId;

  @Column(name = "created_at", updatable = false)
  private Instant createdAt;

  /** Updated by {@link QuarantineStore}. */
  @Column(name = "quarantined_count", updatable = false)
  private long quarantinedCount;

  /** True if table {@code mailbox_webhook} has a row for the mailbox. */
  @Column(name = "webhook")
  private boolean webhook;

  /**
   * The delay in seconds of the mailbox's webhook, or else of the domain's. Null if there is no
   * webhook. Only {@link MailboxStore#lock} reads it.
   */
  @Transient private Integer webhookDelay;

  /**
   * Since when the counters are inconsistent, so that writes are refused. The check of the counters
   * updates it with SQL.
   */
  @Column(name = "inconsistent_since", updatable = false)
  private Instant inconsistentSince;

  /** See {@link SendReservations}. The transactions of prepared commits write it. */
  @Column(insertable = false, updatable = false)
  private String prepared;

  @Transient private SendReservations reservations;

  /** True if table {@code mailbox_forward} has a row for the mailbox. */
  private boolean forwarded;

  protected Mailbox() {}

  public Mailbox(long domainId, String name, MailboxSettings settings, Instant createdAt) {
    this.domainId = domainId;
    this.name = name;
    this.createdAt = createdAt;
    this.nextSequence = 1;
    this.opaqueId = UUID.randomUUID().toString();
    apply(settings);
  }

  /** Reads the {@link #COLUMNS}. Hibernate would work out this mapping again for each query. */
  static Mailbox read(ResultRow row) throws SQLException {
    Mailbox mailbox = new Mailbox();
    mailbox.id = row.number();
    mailbox.domainId = row.number();
    mailbox.name = row.text();
    mailbox.retention = Retention.valueOf(row.text());
    mailbox.defaultTtlSeconds = row.numberOrNull();
    mailbox.maxPendingCount = row.number();
    mailbox.maxPendingBytes = row.number();
    mailbox.maxPendingCountPerSender = row.numberOrNull();
    mailbox.maxPendingBytesPerSender = row.numberOrNull();
    mailbox.maxEnvelopeBytes = row.integer();
    mailbox.acknowledgements = Acknowledgements.valueOf(row.text());
    mailbox.encrypted = row.flag();
    mailbox.nextSequence = row.number();
    mailbox.firstSequence = row.number();
    mailbox.lastAcceptedAt = row.instant();
    mailbox.pendingCount = row.number();
    mailbox.pendingBytes = row.number();
    mailbox.expiredCount = row.number();
    mailbox.opaqueId = row.text();
    mailbox.createdAt = row.instant();
    mailbox.quarantinedCount = row.number();
    mailbox.webhook = row.flag();
    mailbox.inconsistentSince = row.instant();
    mailbox.prepared = row.text();
    mailbox.forwarded = row.flag();
    mailbox.webhookDelay = row.integerOrNull();
    return mailbox;
  }

  public long domainId() {
    return domainId;
  }

  public String name() {
    return name;
  }

  public long id() {
    return id;
  }

  /**
   * Returns the sender of acknowledgements to a sender. Each sender gets a different one. So if two
   * senders use the same message ids and receive from one mailbox, their acknowledgements differ.
   */
  public String acknowledgerTo(String sender) {
    byte[] digest = EnvelopeEncryption.sha256((opaqueId + ' ' + sender).getBytes(US_ASCII));
    return HexFormat.of().formatHex(digest, 0, ACKNOWLEDGER_BYTES);
  }

  /**
   * Returns true if the mailbox has no envelopes, also none in quarantine or in a prepared commit.
   */
  public boolean isEmpty() {
    return pendingCount == 0 && quarantinedCount == 0 && prepared == null;
  }

  public SendReservations reservations() {
    if (reservations == null) {
      reservations = new SendReservations(prepared);
    }
    return reservations;
  }

  public boolean hasQuarantined() {
    return quarantinedCount > 0;
  }

  /** Returns true if the mailbox or its domain has a webhook. */
  public boolean isServedByWebhook() {
    return webhookDelay != null;
  }

  /** Returns true if a new envelope needs an event for a webhook. */
  public boolean isWokenBy(EnvelopeDraft draft) {
    return isServedByWebhook()
        && draft.wake()
        && (webhookDelay == 0 || draft.kind() == EnvelopeKind.MESSAGE);
  }

  public boolean isForwarded() {
    return forwarded;
  }

  /**
   * Notes whether the mailbox has a forward.
   *
   * @throws RestanteException CONFLICT if envelopes could expire while they wait for the queue
   */
  public void setForwarded(boolean present) {
    if (present && retention != Retention.UNTIL_FINALIZED) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "A forward needs a mailbox with the setting retention: UNTIL_FINALIZED.");
    }
    forwarded = present;
  }

  public void setWebhook(boolean present) {
    webhook = present;
  }

  /**
   * Returns the intent to call the webhook. The row lock of the mailbox keeps other transactions
   * from inserting the same intent.
   */
  public OutboxIntent webhook(Instant now, boolean isBroadcast) {
    return new WebhookOutboxEvents(id, webhookDelay, isBroadcast).afterSubmit(now);
  }

  public boolean sendsAcknowledgements() {
    return acknowledgements != Acknowledgements.NONE;
  }

  /**
   * Returns true if a sender may learn whether an envelope is finalized.
   *
   * @param atSubmit see {@link EnvelopeHead#stateVisible}
   */
  public boolean showsState(Boolean atSubmit) {
    return atSubmit == null ? sendsAcknowledgements() : atSubmit;
  }

  /** Returns true if the senders of new envelopes can learn their outcomes. */
  public boolean showsOutcomes() {
    return acknowledgements == Acknowledgements.OUTCOME;
  }

  /**
   * Changes the settings.
   *
   * @throws RestanteException CONFLICT if the retention would change while the mailbox has
   *     envelopes or a forward
   */
  public void change(MailboxSettings settings) {
    if (settings.retention() != retention && forwarded) {
      throw new RestanteException(
          ErrorCode.CONFLICT, "The retention cannot change while the mailbox has a forward.");
    }
    if (settings.retention() != retention && !isEmpty()) {
      throw new RestanteException(
          ErrorCode.CONFLICT, "The retention cannot change while the mailbox has envelopes.");
    }
    apply(settings);
  }

  /**
   * Requires that the mailbox and the instance allow an envelope.
   *
   * @throws RestanteException if they do not
   */
  public void requireAcceptable(Submission submission, MailboxConfig config) {
    config.requireAllowed(submission);
    if (submission.body().length > maxEnvelopeBytes) {
      throw new RestanteException(
          ErrorCode.ENVELOPE_TOO_LARGE,
          "The body is larger than the limit of the mailbox: " + maxEnvelopeBytes + " bytes.");
    }
    if (submission.ttlSeconds() != null && retention == Retention.UNTIL_FINALIZED) {
      throw new ValidationFailedException(
          "ttlSeconds", "must be absent, because envelopes of this mailbox do not expire");
    }
    if (submission.acknowledgeTo() != null && !sendsAcknowledgements()) {
      throw new RestanteException(
          ErrorCode.UNSUPPORTED_CAPABILITY,
          "The mailbox sends no acknowledgements. Submit without acknowledgeTo, or ask for the"
              + " setting acknowledgements: FINALIZED on this mailbox.");
    }
    if (submission.reportTo() != null && !showsOutcomes()) {
      throw new RestanteException(
          ErrorCode.UNSUPPORTED_CAPABILITY,
          "The mailbox reports no outcomes. Submit without reportTo, or ask for the setting"
              + " acknowledgements: OUTCOME on this mailbox.");
    }
    if (submission.replaceKey() != null && !(showsOutcomes() && retention == Retention.TIMED)) {
      throw new RestanteException(
          ErrorCode.UNSUPPORTED_CAPABILITY,
          "The mailbox replaces no envelopes. Submit without replaceKey, or ask for the settings"
              + " acknowledgements: OUTCOME and retention: TIMED on this mailbox.");
    }
  }

  /**
   * Requires that a new envelope would fit if the mailbox were empty. A duplicate needs no room.
   *
   * @throws RestanteException ENVELOPE_TOO_LARGE if it would not
   */
  public void requireCanFit(long bytes) {
    if (bytes > maxPendingBytes) {
      throw new RestanteException(
          ErrorCode.ENVELOPE_TOO_LARGE,
          "The body is larger than the whole mailbox: its maxPendingBytes is %d."
              .formatted(maxPendingBytes));
    }
    if (!isWithinShare(new MailboxSpace(1, bytes))) {
      throw new RestanteException(
          ErrorCode.ENVELOPE_TOO_LARGE,
          "The body is larger than your whole share: maxPendingBytesPerSender is %d."
              .formatted(maxPendingBytesPerSender));
    }
  }

  /** Returns true if {@link SenderStore} counts the envelopes of each sender. */
  public boolean hasShare() {
    return maxPendingCountPerSender != null || maxPendingBytesPerSender != null;
  }

  /**
   * Returns true if the mailbox has a forward, and is half full. The envelopes of a sender can wait
   * there for good. So without a share, {@link #shareIfCrowded} keeps the other half for others.
   */
  public boolean isCrowded() {
    return forwarded
        && (2 * pendingCount >= maxPendingCount || 2 * pendingBytes >= maxPendingBytes);
  }

  public MailboxSpace shareIfCrowded() {
    return new MailboxSpace(maxPendingCount / 10, maxPendingBytes / 10);
  }

  /** Returns true if one sender may take this room. */
  public boolean isWithinShare(MailboxSpace taken) {
    return (maxPendingCountPerSender == null || taken.envelopes() <= maxPendingCountPerSender)
        && (maxPendingBytesPerSender == null || taken.bytes() <= maxPendingBytesPerSender);
  }

  /** Returns the room that the pending envelopes take. */
  public MailboxSpace pending() {
    return new MailboxSpace(pendingCount, pendingBytes);
  }

  /** Returns true if this room nearly fills the mailbox. */
  public boolean isNearQuota(MailboxSpace taken) {
    return taken.isNear(maxPendingCount, maxPendingBytes, maxEnvelopeBytes);
  }

  /** Returns true if this room nearly fills the share of one sender. */
  public boolean isNearShare(MailboxSpace taken) {
    return taken.isNear(maxPendingCountPerSender, maxPendingBytesPerSender, maxEnvelopeBytes);
  }

  public boolean hasRoomFor(long envelopes, long bytes) {
    MessageVolume reserved = reservations().all();
    return envelopes <= maxPendingCount - pendingCount - reserved.messages()
        && bytes <= maxPendingBytes - pendingBytes - reserved.bytes();
  }

  /**
   * Creates an envelope with the next sequence. The caller has checked that the mailbox allows it
   * and has room.
   *
   * @param replaced the pending envelope whose place the new one takes, or null
   */
  public StoredEnvelope accept(
      EnvelopeDraft draft, Instant now, Duration maxTtl, EnvelopeHead replaced) {
    Instant acceptedAt =
        lastAcceptedAt != null && lastAcceptedAt.isAfter(now) ? lastAcceptedAt : now;
    EnvelopeHead head =
        new EnvelopeHead(
            id,
            nextSequence,
            draft.sender(),
            draft.messageId(),
            draft.kind(),
            draft.body().digest().toBytes(),
            draft.body().length(),
            draft.protocolVersion(),
            draft.contentType(),
            acceptedAt,
            expiry(draft, acceptedAt, maxTtl),
            draft.body().encryptionKey(),
            draft.acknowledgeTo(),
            draft.tracking(),
            sendsAcknowledgements(),
            replaced == null
                ? null
                : Objects.requireNonNullElse(replaced.waitingSince(), replaced.acceptedAt()));
    nextSequence++;
    lastAcceptedAt = acceptedAt;
    pendingCount++;
    pendingBytes += head.bodyBytes();
    return new StoredEnvelope(head, draft.body().bytes(), draft.wake());
  }

  /**
   * Subtracts a removed envelope from the counters.
   *
   * @throws RestanteException RECOVERY_REQUIRED if the counters are too low for it
   */
  public void release(EnvelopeHead envelope) {
    long count = pendingCount - 1;
    long bytes = pendingBytes - envelope.bodyBytes();
    if (!new MailboxSpace(count, bytes).isPossible()) {
      throw recoveryRequired();
    }
    pendingCount = count;
    pendingBytes = bytes;
    firstSequenceOutdated |= envelope.sequence() % UPDATE_INTERVAL == 0;
    if (count == 0) {
      setFirstSequence(nextSequence);
    }
  }

  public void countExpired() {
    expiredCount++;
  }

  public long firstSequence() {
    return firstSequence;
  }

  /**
   * Returns true after the removal of an envelope whose sequence is a multiple of {@value
   * #UPDATE_INTERVAL}. So reads pass few deleted rows, and few transactions look up the first
   * sequence.
   */
  public boolean needsFirstSequence() {
    return firstSequenceOutdated;
  }

  /** Sets the first sequence. No pending envelope has a lower one. */
  public void setFirstSequence(long sequence) {
    firstSequence = sequence;
    firstSequenceOutdated = false;
  }

  /** Adds an envelope that was released from quarantine, also if the mailbox is full. */
  public void readmit(EnvelopeHead envelope) {
    firstSequence = Math.min(firstSequence, envelope.sequence());
    pendingCount++;
    pendingBytes += envelope.bodyBytes();
  }

  /** Keeps the counters and the next sequence, so that a command can be undone. */
  public void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    long sequence = nextSequence;
    long first = firstSequence;
    boolean outdated = firstSequenceOutdated;
    Instant lastAccepted = lastAcceptedAt;
    long count = pendingCount;
    long bytes = pendingBytes;
    long expired = expiredCount;
    savepoint.onRollback(
        () -> {
          nextSequence = sequence;
          firstSequence = first;
          firstSequenceOutdated = outdated;
          lastAcceptedAt = lastAccepted;
          pendingCount = count;
          pendingBytes = bytes;
          expiredCount = expired;
        });
  }

  public boolean isInconsistent() {
    return inconsistentSince != null;
  }

  /**
   * Requires consistent counters.
   *
   * @throws RestanteException RECOVERY_REQUIRED if they are inconsistent
   */
  public void requireConsistent() {
    if (isInconsistent()) {
      throw recoveryRequired();
    }
  }

  public long nextSequence() {
    return nextSequence;
  }

  /** Writes the values for {@link MailboxStore#saveCounters}. */
  List<?> counterValues() {
    return Arrays.asList(
        id, nextSequence, pendingCount, pendingBytes, lastAcceptedAt, firstSequence, expiredCount);
  }

  /** Returns the values for {@link MailboxStore#addAll}. */
  List<?> insertValues() {
    return Arrays.asList(
        domainId,
        name,
        opaqueId,
        retention.name(),
        defaultTtlSeconds,
        maxPendingCount,
        maxPendingBytes,
        maxPendingCountPerSender,
        maxPendingBytesPerSender,
        maxEnvelopeBytes,
        acknowledgements.name(),
        encrypted,
        nextSequence,
        pendingCount,
        pendingBytes,
        createdAt);
  }

  /** Returns true if these settings would change nothing. A share of 0 is the same as none. */
  public boolean has(MailboxSettings wanted) {
    return settings().equals(new Mailbox(domainId, name, wanted, createdAt).settings());
  }

  public MailboxSettings settings() {
    return new MailboxSettings(
        retention,
        defaultTtlSeconds,
        maxPendingCount,
        maxPendingBytes,
        maxEnvelopeBytes,
        acknowledgements,
        encrypted,
        maxPendingCountPerSender,
        maxPendingBytesPerSender);
  }

  public MailboxState state(MailboxAddress address, Instant receiverSeenAt) {
    return new MailboxState(
        address,
        settings(),
        pendingCount,
        pendingBytes,
        quarantinedCount,
        createdAt,
        expiredCount,
        receiverSeenAt);
  }

  public static RestanteException recoveryRequired() {
    return new RestanteException(
        ErrorCode.RECOVERY_REQUIRED,
        "The counters of the mailbox are inconsistent. An administrator must repair the mailbox.",
        REPAIR_RETRY_AFTER);
  }

  private Instant expiry(EnvelopeDraft draft, Instant acceptedAt, Duration maxTtl) {
    if (retention == Retention.UNTIL_FINALIZED) {
      return null;
    }
    long wanted = draft.ttlSeconds() == null ? defaultTtlSeconds : draft.ttlSeconds();
    return acceptedAt.plusSeconds(Math.min(wanted, maxTtl.toSeconds()));
  }

  /** Returns how long an envelope without a time to live of its own stays, or null for ever. */
  public Duration defaultTimeToLive(Duration maxTtl) {
    return retention == Retention.UNTIL_FINALIZED
        ? null
        : Duration.ofSeconds(Math.min(defaultTtlSeconds, maxTtl.toSeconds()));
  }

  private void apply(MailboxSettings settings) {
    retention = settings.retention();
    defaultTtlSeconds = settings.defaultTtlSeconds();
    maxPendingCount = settings.maxPendingCount();
    maxPendingBytes = settings.maxPendingBytes();
    maxEnvelopeBytes = settings.maxEnvelopeBytes();
    acknowledgements = settings.acknowledgements();
    encrypted = settings.encrypted();
    maxPendingCountPerSender = unlessZero(settings.maxPendingCountPerSender());
    maxPendingBytesPerSender = unlessZero(settings.maxPendingBytesPerSender());
  }

  private static Long unlessZero(Long share) {
    return share == null || share == 0 ? null : share;
  }
}
