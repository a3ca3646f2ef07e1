package io.restante.delivery.webhook;

import io.restante.platform.keys.KeyRing;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The webhook of a mailbox, and the results of its last calls. It is registered and removed under
 * the lock of the mailbox. Results are recorded under the lock of this row only.
 */
@Entity
@Table(name = "mailbox_webhook")
class MailboxWebhook {
  /** A success is recorded only if the last recorded one is older than this, to save writes. */
  private static final Duration SUCCESS_WRITE_INTERVAL = Duration.ofSeconds(10);

  @Id
  @Column(name = "mailbox_id")
  private long mailboxId;

  private String principal;

  private byte[] target;

  @Column(name = "encryption_key")
  private long encryptionKey;

  @Column(name = "created_at")
  private Instant createdAt;

  @Column(name = "succeeded_at")
  private Instant succeededAt;

  @Column(name = "failed_at")
  private Instant failedAt;

  @Column(name = "failing_since")
  private Instant failingSince;

  @Column(name = "last_error")
  private String lastError;

  protected MailboxWebhook() {}

  MailboxWebhook(long mailboxId) {
    this.mailboxId = mailboxId;
  }

  /** Registers a webhook. Removes the results of the previous one. */
  void register(String principalId, WebhookTarget wanted, KeyRing keys, Instant now) {
    principal = principalId;
    store(wanted, keys);
    createdAt = now;
    succeededAt = null;
    failedAt = null;
    failingSince = null;
    lastError = null;
  }

  /** Returns the id of the principal that has registered the webhook. */
  String principal() {
    return principal;
  }

  /**
   * Returns the URL and the secret, or nothing if they cannot be decrypted.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node does not have the encryption
   *     key
   */
  Optional<WebhookTarget> target(KeyRing keys) {
    return WebhookTarget.decrypt(keys, mailboxId, target, encryptionKey);
  }

  /**
   * Encrypts the webhook with the current key. Returns its size, or 0 if it cannot be decrypted.
   */
  int encryptAgain(KeyRing keys) {
    Optional<WebhookTarget> decrypted = target(keys);
    decrypted.ifPresent(present -> store(present, keys));
    return decrypted.isPresent() ? target.length : 0;
  }

  void succeeded(Instant now) {
    if (failingSince != null
        || succeededAt == null
        || succeededAt.plus(SUCCESS_WRITE_INTERVAL).isBefore(now)) {
      succeededAt = now;
      failingSince = null;
    }
  }

  void failed(String code, Instant now) {
    if (failingSince == null || failingSince.isAfter(now)) {
      failingSince = now;
    }
    failedAt = now;
    lastError = code;
  }

  WebhookState state(WebhookUrl url) {
    return new WebhookState(url.text(), createdAt, succeededAt, failedAt, failingSince, lastError);
  }

  private void store(WebhookTarget wanted, KeyRing keys) {
    target = wanted.encrypt(keys, mailboxId);
    encryptionKey = KeyRing.encryptionKey(target).orElseThrow();
  }
}
