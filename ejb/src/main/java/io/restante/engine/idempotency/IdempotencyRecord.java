package io.restante.engine.idempotency;

import io.restante.platform.keys.KeyRing;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.hibernate.annotations.Immutable;

/** A stored answer. */
@Entity
@Immutable
@Table(name = "idempotency_record")
class IdempotencyRecord {
  @Id
  @Column(name = "key_hash")
  private byte[] keyHash;

  private byte[] fingerprint;
  private short status;
  @Immutable private byte[] response;
  private boolean encrypted;

  @Column(name = "resource")
  private String resource;

  @Column(name = "created_at")
  private Instant createdAt;

  @Column(name = "expires_at")
  private Instant expiresAt;

  /**
   * The key that the response is encrypted with. It tells a missing key from a damaged response.
   */
  @Column(name = "encryption_key")
  private Long encryptionKey;

  /** See {@link AnswerOwner}. */
  @Immutable
  @Column(name = "owners")
  private byte[] owners;

  protected IdempotencyRecord() {}

  IdempotencyRecord(
      byte[] keyHash,
      IdempotencyKey key,
      StoredAnswer answer,
      boolean encrypted,
      String resource,
      Instant createdAt,
      Instant expiresAt) {
    this.keyHash = keyHash;
    this.fingerprint = key.fingerprint();
    this.owners = key.owners();
    this.status = (short) answer.status();
    this.response = answer.body();
    this.encrypted = encrypted;
    this.resource = resource;
    this.createdAt = createdAt;
    this.expiresAt = expiresAt;
    this.encryptionKey =
        encrypted && response != null ? KeyRing.encryptionKey(response).orElse(null) : null;
  }

  byte[] keyHash() {
    return keyHash;
  }

  byte[] fingerprint() {
    return fingerprint;
  }

  StoredAnswer answer() {
    return new StoredAnswer(status, response);
  }

  boolean isEncrypted() {
    return encrypted;
  }

  /** Returns the encryption key, or null if the answer has no body or is not encrypted. */
  Long encryptionKey() {
    return encryptionKey;
  }

  boolean isExpired(Instant now) {
    return !expiresAt.isAfter(now);
  }
}
