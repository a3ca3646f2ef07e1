package io.restante.engine.encryption;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;

/**
 * Tracks key rotation for one table and one encryption key that its rows may have. A pass over the
 * table encrypts rows of this key with the current key. The node that runs a batch of the pass
 * locks this row.
 */
@Entity
@Table(name = "encryption_key_use")
class KeyUse {
  /** A key is not in use if it was not confirmed for this time. Nodes confirm it every minute. */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofMinutes(2);

  /** The pause between two passes. The second finds only rows that cannot be decrypted. */
  private static final Duration PASS_INTERVAL = Duration.ofMinutes(10);

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private long id;

  @Column(name = "table_name", updatable = false)
  private String tableName;

  @Column(name = "key_id", updatable = false)
  private long keyId;

  @Column(name = "confirmed_at")
  private Instant confirmedAt;

  @Column(name = "pass_began_at")
  private Instant passBeganAt;

  @Column(name = "in_pass")
  private boolean isInPass;

  @Column(name = "after_id")
  private long afterId;

  @Column(name = "after_key")
  private String afterKey;

  private long found;

  @Column(name = "encrypted_again")
  private long encryptedAgain;

  protected KeyUse() {}

  long id() {
    return id;
  }

  String tableName() {
    return tableName;
  }

  long keyId() {
    return keyId;
  }

  /** Returns how many rows have been encrypted with a newer key. */
  long encryptedAgain() {
    return encryptedAgain;
  }

  /** Returns the last row that the pass has looked at. */
  RowKey position() {
    return new RowKey(afterId, afterKey);
  }

  /** Returns true if a pass is running, or if a new one begins now. */
  boolean isPassing(Instant now) {
    if (!isInPass && (passBeganAt == null || !passBeganAt.plus(PASS_INTERVAL).isAfter(now))) {
      isInPass = true;
      passBeganAt = now;
      moveTo(RowKey.FIRST);
      found = 0;
    }
    return isInPass;
  }

  void moveTo(RowKey row) {
    afterId = row.id();
    afterKey = row.key();
  }

  void addFound(boolean isEncryptedAgain) {
    found++;
    encryptedAgain += isEncryptedAgain ? 1 : 0;
  }

  /** Returns true if no row needs the key any more. */
  boolean endPass() {
    isInPass = false;
    return found == 0 && confirmedAt.plus(CONFIRMATION_TIMEOUT).isBefore(passBeganAt);
  }
}
