package io.restante.delivery.webhook;

import io.restante.access.service.AccessControl;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.keys.KeyRing;
import jakarta.persistence.Column;
import jakarta.persistence.MappedSuperclass;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A registered webhook, and the results of its last calls. Results are recorded under the lock of
 * its row.
 */
@MappedSuperclass
abstract class StoredWebhook {
  /** A result within this time after a recorded one may be left out, to save writes. */
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(10);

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

  @Column(name = "delay_seconds")
  private int delaySeconds;

  /** Returns the id of the mailbox or the domain. */
  abstract long id();

  /** Returns the text that binds the encrypted URL and secret to this row. */
  abstract String purpose();

  /** Returns true if the webhook serves many mailboxes. */
  abstract boolean isShared();

  /** Returns true if the principal that has registered the webhook still has the grant for it. */
  abstract boolean isAllowed(AccessControl access, MailboxAddress mailbox);

  /** Returns the JSON of a call. No character of a name needs an escape. */
  abstract String body(MailboxAddress mailbox);

  /** Registers a webhook with a new secret. Removes the results of the previous one. */
  WebhookSecret register(String principalId, WebhookDefinition wanted, KeyRing keys, Instant now) {
    WebhookSecret secret = WebhookSecret.generate();
    principal = principalId;
    store(new WebhookTarget(wanted.url(), secret), keys);
    delaySeconds = wanted.delaySeconds();
    createdAt = now;
    succeededAt = null;
    failedAt = null;
    failingSince = null;
    lastError = null;
    return secret;
  }

  int delaySeconds() {
    return delaySeconds;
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
    return WebhookTarget.decrypt(keys, purpose(), target, encryptionKey);
  }

  /**
   * Encrypts the webhook with the current key. Returns its size, or 0 if it cannot be decrypted.
   */
  int encryptAgain(KeyRing keys) {
    Optional<WebhookTarget> decrypted = target(keys);
    decrypted.ifPresent(present -> store(present, keys));
    return decrypted.isPresent() ? target.length : 0;
  }

  /** Returns true if a success must be recorded. */
  boolean recordsSuccess(Instant now) {
    return failingSince != null || isOld(succeededAt, now);
  }

  /** Returns true if a failure must be recorded. The row of a shared webhook gets only a sample. */
  boolean recordsFailure(Instant now) {
    return !isShared() || isOld(failedAt, now);
  }

  void succeeded(Instant now) {
    if (recordsSuccess(now)) {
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
    return new WebhookState(
        url.text(), delaySeconds, createdAt, succeededAt, failedAt, failingSince, lastError);
  }

  private static boolean isOld(Instant recorded, Instant now) {
    return recorded == null || recorded.plus(WRITE_INTERVAL).isBefore(now);
  }

  private void store(WebhookTarget wanted, KeyRing keys) {
    target = wanted.encrypt(keys, purpose());
    encryptionKey = KeyRing.encryptionKey(target).orElseThrow();
  }
}
