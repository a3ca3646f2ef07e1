package io.restante.delivery.webhook;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.WakeUpStore.MailboxSnapshot;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.precondition.SettingsTag;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A registered webhook, and the results of its last calls: see {@link WebhookState}.
 *
 * @param id the id of the mailbox or the domain
 * @param principal the id of the principal that has registered the webhook
 */
record StoredWebhook(
    WebhookScope scope,
    long id,
    String principal,
    byte[] encryptedTarget,
    long encryptionKey,
    int delaySeconds,
    boolean wakeWhenNearlyFull,
    Instant createdAt,
    Instant succeededAt,
    Instant failedAt,
    Instant failingSince,
    String lastError) {
  /** A result within this time after a recorded one may be left out, to save writes. */
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(10);

  /** Returns true if the webhook serves many mailboxes. */
  boolean isShared() {
    return scope == WebhookScope.DOMAIN;
  }

  /** Returns true if the principal still has the grant that the registration needed. */
  boolean isAllowed(AccessControl access, MailboxAddress mailbox) {
    Caller creator = new Caller(principal);
    return isShared()
        ? access.allows(creator, Capability.ADMIN, mailbox.domain(), WebhookScope.WHOLE_DOMAIN)
        : access.allows(creator, Capability.MAILBOX_RECEIVE, mailbox);
  }

  /**
   * Returns false if nobody is to be woken for a mailbox. The own webhook of a disabled device's
   * mailbox is still called, because another principal may have registered it, and receive.
   */
  boolean serves(MailboxSnapshot mailbox) {
    return !mailbox.isBeingErased() && !(isShared() && mailbox.isDeviceDisabled());
  }

  /** Returns the JSON of a call. No character of a name needs an escape. */
  String body(MailboxAddress mailbox) {
    return isShared()
        ? "{\"domain\":\"%s\",\"mailbox\":\"%s\"}".formatted(mailbox.domain(), mailbox.mailbox())
        : "{\"mailbox\":\"%s\"}".formatted(mailbox.mailbox());
  }

  /**
   * Returns the URL and the secret, or nothing if they cannot be decrypted.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node does not have the encryption
   *     key
   */
  Optional<WebhookTarget> target(KeyRing keys) {
    return WebhookTarget.decrypt(keys, scope.purpose(id), encryptedTarget, encryptionKey);
  }

  /**
   * Returns true if the result of a call must be recorded. The row of a shared webhook gets only a
   * sample of the failures.
   *
   * @param error null for a success
   */
  boolean records(String error, Instant now) {
    return error == null
        ? failingSince != null || isOld(succeededAt, now)
        : !isShared() || isOld(failedAt, now);
  }

  /** Returns this webhook after a call. The clock may have gone back. */
  StoredWebhook after(String error, Instant now) {
    if (!records(error, now)) {
      return this;
    }
    return error == null
        ? with(now, failedAt, null, lastError)
        : with(
            succeededAt,
            now,
            failingSince == null || failingSince.isAfter(now) ? now : failingSince,
            error);
  }

  private StoredWebhook with(Instant success, Instant failure, Instant firstFailure, String error) {
    return new StoredWebhook(
        scope,
        id,
        principal,
        encryptedTarget,
        encryptionKey,
        delaySeconds,
        wakeWhenNearlyFull,
        createdAt,
        success,
        failure,
        firstFailure,
        error);
  }

  WebhookState state(WebhookUrl url) {
    return new WebhookState(
        url.text(),
        delaySeconds,
        wakeWhenNearlyFull,
        createdAt,
        succeededAt,
        failedAt,
        failingSince,
        lastError,
        etag());
  }

  String etag() {
    return etag(createdAt, encryptedTarget);
  }

  /** Each registration has a new secret, so these two values stand for all its settings. */
  static String etag(Instant createdAt, byte[] encryptedTarget) {
    return SettingsTag.hash(createdAt, encryptedTarget);
  }

  private static boolean isOld(Instant recorded, Instant now) {
    return recorded == null || recorded.plus(WRITE_INTERVAL).isBefore(now);
  }
}
