package io.restante.mailbox.store;

import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeOutcome;
import io.restante.mailbox.OutcomeReport;
import io.restante.platform.database.entity.EntityRows;
import jakarta.persistence.Column;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.time.Instant;
import org.hibernate.annotations.Immutable;

/**
 * The record of an envelope that has left its mailbox: whether it was committed or discarded. A
 * repeated submit is recognized by it. It never changes.
 *
 * <p>Only a marked envelope has an {@link #outcome}. A replaced or expired envelope is stored as
 * discarded with the reason OTHER, because a change of the table's CHECK would copy the table.
 */
@Entity
@Immutable
@Table(name = "tombstone")
public class Tombstone {
  static final EntityRows<Tombstone> ROWS = new EntityRows<>(Tombstone.class);

  private static final int COMMITTED = 0;
  private static final int DISCARDED = 1;

  @EmbeddedId private Identity identity;

  @Column(name = "sequence")
  private long sequence;

  @Column(name = "finalization")
  private int finalization;

  /** The code of the {@link DiscardReason}, or null if the envelope was committed. */
  @Column(name = "discard_reason")
  private Integer discardReason;

  @Immutable
  @Column(name = "digest")
  private byte[] digest;

  @Column(name = "accepted_at")
  private Instant acceptedAt;

  @Column(name = "expires_at")
  private Instant expiresAt;

  @Column(name = "finalized_at")
  private Instant finalizedAt;

  @Column(name = "acknowledge_to")
  private Long acknowledgeTo;

  @Column(name = "outcome")
  private Integer outcome;

  @Column(name = "state_visible")
  private Boolean stateVisible;

  protected Tombstone() {}

  private Tombstone(
      EnvelopeHead envelope, EnvelopeOutcome outcome, DiscardReason reason, Instant now) {
    this.identity = envelope.identity();
    this.sequence = envelope.sequence();
    this.digest = envelope.digest();
    this.acceptedAt = envelope.acceptedAt();
    this.expiresAt = envelope.expiresAt();
    this.acknowledgeTo = envelope.acknowledgeTo();
    this.finalization = reason == null ? COMMITTED : DISCARDED;
    this.discardReason = reason == null ? null : reason.code();
    this.outcome = envelope.outcomeVisible() ? StoredOutcome.codeOf(outcome) : null;
    this.stateVisible = envelope.stateVisible();
    this.finalizedAt = now;
  }

  public static Tombstone committed(EnvelopeHead envelope, Instant now) {
    return new Tombstone(envelope, EnvelopeOutcome.ACKNOWLEDGED, null, now);
  }

  /** Has no {@code acknowledgeTo}, so that a repeated submit is not acknowledged either. */
  public static Tombstone silent(EnvelopeHead envelope, Instant now) {
    Tombstone tombstone = committed(envelope, now);
    tombstone.acknowledgeTo = null;
    return tombstone;
  }

  public static Tombstone discarded(EnvelopeHead envelope, DiscardReason reason, Instant now) {
    return new Tombstone(envelope, EnvelopeOutcome.DISCARDED, reason, now);
  }

  public static Tombstone replaced(EnvelopeHead envelope, Instant now) {
    return new Tombstone(envelope, EnvelopeOutcome.REPLACED, DiscardReason.OTHER, now);
  }

  public static Tombstone expired(EnvelopeHead envelope, Instant now) {
    return new Tombstone(envelope, EnvelopeOutcome.EXPIRED, DiscardReason.OTHER, now);
  }

  public Identity identity() {
    return identity;
  }

  public byte[] digest() {
    return digest;
  }

  public Instant acceptedAt() {
    return acceptedAt;
  }

  public Instant expiresAt() {
    return expiresAt;
  }

  /** Returns the id of the mailbox that receives the acknowledgement, or null. */
  public Long acknowledgeTo() {
    return acknowledgeTo;
  }

  /** Returns {@link EnvelopeHead#stateVisible}. */
  public Boolean stateVisible() {
    return stateVisible;
  }

  /** Returns the outcome, or null if the envelope was not marked. */
  public EnvelopeOutcome outcome() {
    return stored().outcome();
  }

  /** Returns the report of a marked envelope. */
  public OutcomeReport report(String mailbox) {
    StoredOutcome stored = stored();
    return new OutcomeReport(
        mailbox, identity.messageId(), stored.outcome(), stored.reason(), stored.time());
  }

  private StoredOutcome stored() {
    return StoredOutcome.of(outcome, discardReason, expiresAt, finalizedAt);
  }

  /** Returns true if the envelope has expired. For its recipient, it has no tombstone. */
  public boolean isExpiry() {
    return outcome() == EnvelopeOutcome.EXPIRED;
  }

  public boolean isCommitted() {
    return finalization == COMMITTED;
  }
}
