package io.restante.delivery.push;

import io.restante.access.Caller;
import io.restante.delivery.webhook.WebhookUrl;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.platform.backoff.BackOff;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.precondition.SettingsTag;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A push subscription, which delivers the messages of a queue or a group to an HTTP endpoint. Each
 * of its sends is one call.
 */
@Entity
@Table(name = "push")
public class Push {

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private long id;

  @Column(name = "queue_id", updatable = false)
  private Long queueId;

  @Column(name = "group_id", updatable = false)
  private Long groupId;

  private byte[] target;

  /** Null if the push has no headers. */
  private byte[] headers;

  @Column(name = "encryption_key")
  private long encryptionKey;

  @Enumerated(EnumType.STRING)
  private PushBody body;

  @Column(name = "timeout_seconds")
  private int timeoutSeconds;

  private int concurrency;

  @Column(name = "runs_as")
  private String runsAs;

  @Column(name = "created_at")
  private Instant createdAt;

  @Embedded private BackOff backOff = BackOff.NEW;

  @Column(name = "failed_at")
  private Instant failedAt;

  @Column(name = "failed_with")
  private String failedWith;

  protected Push() {}

  Push(ResourceId source, Instant now) {
    createdAt = now;
    queueId = source.kind() == ResourceKind.QUEUE ? (Long) source.id() : null;
    groupId = source.kind() == ResourceKind.GROUP ? (Long) source.id() : null;
  }

  Caller runsAs() {
    return new Caller(runsAs);
  }

  BackOff backOff() {
    return backOff;
  }

  void changeBackOff(BackOff next) {
    backOff = next;
  }

  /** Returns true if a call has failed, and the endpoint has accepted no message since then. */
  boolean hasLastCallFailed() {
    return failedAt != null
        && (backOff.acceptedAt() == null || backOff.acceptedAt().isBefore(failedAt));
  }

  /** Returns false if the row has a failure that is recent enough. So few calls write it. */
  boolean lacksFailure(Instant now) {
    return failedAt == null
        || Duration.between(failedAt, now).abs().toSeconds() >= (hasLastCallFailed() ? 10 : 1);
  }

  void noteFailure(String code, Instant now) {
    failedAt = now;
    failedWith = code;
  }

  long id() {
    return id;
  }

  /** Returns false if a row with the same id is another push. A restore lets ids be used again. */
  boolean isSame(Push other) {
    return Objects.equals(queueId, other.queueId)
        && Objects.equals(groupId, other.groupId)
        && createdAt.equals(other.createdAt);
  }

  PushBody body() {
    return body;
  }

  int timeoutSeconds() {
    return timeoutSeconds;
  }

  int concurrency() {
    return concurrency;
  }

  /**
   * Returns the URL, the secrets and the headers, or nothing if the push is new or they are
   * damaged.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node does not have the encryption
   *     key
   */
  Optional<PushTarget> target(KeyRing keys) {
    return Optional.ofNullable(target)
        .flatMap(encrypted -> keys.decrypt(encrypted, encryptionKey, purpose()))
        .map(PushTarget::parse)
        .flatMap(present -> headers(present.url(), keys).map(present::withHeaders));
  }

  private Optional<PushHeaders> headers(WebhookUrl url, KeyRing keys) {
    return headers == null
        ? Optional.of(PushHeaders.NONE)
        : keys.decrypt(headers, purposeOfHeaders(url)).map(PushHeaders::parse);
  }

  /** Replaces the settings, and ends the back-off. Returns the secret if it has created one. */
  Optional<PushSecret> replace(PushRequest wanted, Caller caller, KeyRing keys, Instant now) {
    WebhookUrl url = WebhookUrl.parse(wanted.url());
    Optional<PushTarget> present = target(keys);
    boolean generates = wanted.secret() == null && (present.isEmpty() || wanted.newSecret());
    PushSecret secret =
        generates
            ? PushSecret.generate()
            : Optional.ofNullable(wanted.secret())
                .map(PushSecret::new)
                .orElseGet(() -> present.orElseThrow().secret());
    PushTarget next =
        present
            .map(before -> before.change(url, secret, now))
            .orElseGet(() -> PushTarget.first(url, secret));
    if (wanted.headers() != null) {
      next = next.withHeaders(PushHeaders.of(wanted.headers()));
    } else if (headers != null && present.filter(before -> before.url().equals(url)).isEmpty()) {
      // Otherwise a caller could send the values to a host of its own, and read them there.
      throw new ValidationFailedException(
          "headers",
          "is required, because the stored headers "
              + (present.isPresent() ? "are only for the former url" : "cannot be decrypted")
              + ". Send them again, or {} for none");
    }
    store(next, keys);
    body = wanted.body();
    timeoutSeconds = wanted.timeoutSeconds();
    concurrency = wanted.concurrency();
    runsAs = caller.principalId();
    backOff = backOff.ended();
    return generates ? Optional.of(secret) : Optional.empty();
  }

  /** Encrypts the target with the current key. Returns its size, or 0 if it is damaged. */
  int encryptAgain(KeyRing keys) {
    Optional<PushTarget> decrypted = target(keys);
    decrypted.ifPresent(present -> store(present, keys));
    return decrypted.isPresent() ? target.length : 0;
  }

  /**
   * @param secret the secret to show, or null
   */
  PushState state(Address source, KeyRing keys, String secret) {
    Optional<PushTarget> decrypted = target(keys);
    return new PushState(
        source.resource(),
        decrypted.map(present -> present.url().text()).orElse(null),
        decrypted
            .map(PushTarget::headers)
            .filter(present -> !present.isEmpty())
            .map(present -> List.copyOf(present.values().keySet()))
            .orElse(null),
        body,
        timeoutSeconds,
        concurrency,
        runsAs,
        createdAt,
        backOff.acceptedAt(),
        failedAt == null ? null : new PushState.FailedCall(failedWith, failedAt),
        hasLastCallFailed() ? true : null,
        backOff.failing(),
        secret,
        etag());
  }

  /** The ciphertexts stand for the secrets, so the tag lets nobody check a guess of them. */
  String etag() {
    return SettingsTag.hash(createdAt, target, headers, body, timeoutSeconds, concurrency, runsAs);
  }

  /** The settings without secrets. The path of the URL may be one. */
  public record Audited(String host, PushBody body, int timeoutSeconds, int concurrency) {}

  Audited audited(KeyRing keys) {
    return new Audited(
        target(keys).map(present -> present.url().hostAndPort()).orElse(null),
        body,
        timeoutSeconds,
        concurrency);
  }

  private void store(PushTarget wanted, KeyRing keys) {
    target = keys.encrypt(wanted.bytes(), purpose());
    headers =
        wanted.headers().isEmpty()
            ? null
            : keys.encrypt(wanted.headers().bytes(), purposeOfHeaders(wanted.url()));
    encryptionKey = KeyRing.encryptionKey(target).orElseThrow();
  }

  /** Names the URL, because an earlier build can change it without knowing the headers. */
  private String purposeOfHeaders(WebhookUrl url) {
    return "headers of the " + purpose() + " to " + url.text();
  }

  private String purpose() {
    return queueId == null ? "push of group " + groupId : "push of queue " + queueId;
  }
}
