package io.restante.mailbox.store;

import io.restante.mailbox.DiscardReason;
import io.restante.platform.database.entity.EntityRows;
import jakarta.persistence.Column;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.time.Instant;
import org.hibernate.annotations.Immutable;

/**
 * The record of a finalized envelope: whether it was committed or discarded. A repeated submit is
 * recognized by it. It never changes.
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

  protected Tombstone() {}

  private Tombstone(EnvelopeHead envelope, Integer discardReason, Instant now) {
    this.identity = envelope.identity();
    this.sequence = envelope.sequence();
    this.digest = envelope.digest();
    this.acceptedAt = envelope.acceptedAt();
    this.expiresAt = envelope.expiresAt();
    this.acknowledgeTo = envelope.acknowledgeTo();
    this.finalization = discardReason == null ? COMMITTED : DISCARDED;
    this.discardReason = discardReason;
    this.finalizedAt = now;
  }

  public static Tombstone committed(EnvelopeHead envelope, Instant now) {
    return new Tombstone(envelope, null, now);
  }

  /** Has no {@code acknowledgeTo}, so that a repeated submit is not acknowledged either. */
  public static Tombstone silent(EnvelopeHead envelope, Instant now) {
    Tombstone tombstone = committed(envelope, now);
    tombstone.acknowledgeTo = null;
    return tombstone;
  }

  public static Tombstone discarded(EnvelopeHead envelope, DiscardReason reason, Instant now) {
    return new Tombstone(envelope, reason.code(), now);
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

  public boolean isCommitted() {
    return finalization == COMMITTED;
  }
}
