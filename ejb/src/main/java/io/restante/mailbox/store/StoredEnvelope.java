package io.restante.mailbox.store;

import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.entity.EntityRows;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Instant;
import java.util.List;
import org.hibernate.annotations.Immutable;

/**
 * An envelope as it is stored. A submit persists it. Its row is deleted when the envelope expires,
 * or when a {@link Tombstone} takes its place. The rows of the quarantine are read as this entity
 * too.
 */
@Entity
@Immutable
@Table(name = "envelope")
public class StoredEnvelope {
  static final EntityRows<StoredEnvelope> ROWS = new EntityRows<>(StoredEnvelope.class);

  /** The columns of {@code e}. The parameter is a size: larger bodies are not read. */
  static final String COLUMNS = columnsWithBodyIf("e.body_bytes <= ?");

  /** The columns of {@code e}, for {@link #heads}. */
  static final String WITHOUT_BODY = columnsWithBodyIf("FALSE");

  private static final int ACKNOWLEDGEMENT = 1;

  @EmbeddedId private Place place;

  @Column(name = "sender")
  private String sender;

  @Column(name = "message_id")
  private String messageId;

  @Column(name = "kind")
  private int kind;

  @Immutable
  @Column(name = "digest")
  private byte[] digest;

  @Column(name = "body_bytes")
  private int bodyBytes;

  @Column(name = "protocol_version")
  private int protocolVersion;

  @Column(name = "content_type")
  private String contentType;

  @Column(name = "accepted_at")
  private Instant acceptedAt;

  @Column(name = "expires_at")
  private Instant expiresAt;

  @Column(name = "encryption_key")
  private Long encryptionKey;

  @Column(name = "acknowledge_to")
  private Long acknowledgeTo;

  @Column(name = "wake")
  private boolean wake;

  @Column(name = "outcome_visible")
  private boolean outcomeVisible;

  @Column(name = "report_to")
  private Long reportTo;

  @Column(name = "replace_key")
  private String replaceKey;

  @Column(name = "state_visible")
  private Boolean stateVisible;

  @Column(name = "waiting_since")
  private Instant waitingSince;

  @Immutable
  @Column(name = "body")
  private byte[] body;

  /** The primary key. */
  @Embeddable
  public record Place(
      @Column(name = "mailbox_id") long mailboxId, @Column(name = "sequence") long sequence)
      implements Serializable {}

  protected StoredEnvelope() {}

  StoredEnvelope(EnvelopeHead head, byte[] body, boolean wake) {
    this.place = new Place(head.mailboxId(), head.sequence());
    this.kind = head.kind() == EnvelopeKind.ACK ? ACKNOWLEDGEMENT : 0;
    this.sender = head.sender();
    this.messageId = head.messageId();
    this.digest = head.digest();
    this.bodyBytes = head.bodyBytes();
    this.protocolVersion = head.protocolVersion();
    this.contentType = head.contentType();
    this.acceptedAt = head.acceptedAt();
    this.expiresAt = head.expiresAt();
    this.encryptionKey = head.encryptionKey();
    this.acknowledgeTo = head.acknowledgeTo();
    this.wake = wake;
    this.outcomeVisible = head.outcomeVisible();
    this.reportTo = head.reportTo();
    this.replaceKey = head.replaceKey().map(ReplaceKey::text).orElse(null);
    this.stateVisible = head.stateVisible();
    this.waitingSince = head.waitingSince();
    this.body = body;
  }

  /** Returns the columns of {@code e}. The body is NULL unless a condition of SQL holds. */
  static String columnsWithBodyIf(String condition) {
    List<String> others = ROWS.columns().stream().filter(name -> !name.equals("body")).toList();
    return SqlStatement.columns("e", others) + ", IF(" + condition + ", e.body, NULL) AS body";
  }

  /** Returns the heads of the envelopes that a query selects. */
  static List<EnvelopeHead> heads(EntityManager entities, String sql, Object... parameters) {
    return ROWS.list(entities, sql, parameters).stream().map(StoredEnvelope::head).toList();
  }

  Place place() {
    return place;
  }

  public EnvelopeHead head() {
    return new EnvelopeHead(
        place.mailboxId(),
        place.sequence(),
        sender,
        messageId,
        kind == ACKNOWLEDGEMENT ? EnvelopeKind.ACK : EnvelopeKind.MESSAGE,
        digest,
        bodyBytes,
        protocolVersion,
        contentType,
        acceptedAt,
        expiresAt,
        encryptionKey,
        acknowledgeTo,
        outcomeVisible ? new OutcomeTracking(reportTo, replaceKey) : null,
        stateVisible,
        waitingSince);
  }

  /** Returns the body as it is stored, or null if it was not read because of its size. */
  public byte[] body() {
    return body;
  }

  /** Returns the envelope for its recipient. */
  PendingEnvelope toPending(byte[] clear) {
    EnvelopeHead head = head();
    return new PendingEnvelope(
        head.sender(),
        head.messageId(),
        head.sequence(),
        head.kind(),
        head.acceptedAt(),
        head.expiresAt(),
        head.protocolVersion(),
        head.contentType(),
        head.kind() == EnvelopeKind.ACK ? null : clear,
        outcomeVisible);
  }
}
