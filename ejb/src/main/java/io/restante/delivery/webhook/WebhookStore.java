package io.restante.delivery.webhook;

import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Optional;

/**
 * Tables {@code mailbox_webhook} and {@code domain_webhook}, by the id of the mailbox or the
 * domain. A row is deleted together with its mailbox or domain. A transaction locks it after the
 * mailbox, and before outbox rows.
 *
 * <p>The rows are no entities: with a mapped superclass for both tables, Hibernate on WildFly did
 * not write changes of the inherited fields.
 */
@ApplicationScoped
class WebhookStore {
  private static final String READ =
      """
      SELECT principal, target, encryption_key, delay_seconds, wake_when_nearly_full, created_at,
        succeeded_at, failed_at, failing_since, last_error FROM %s WHERE %s = ?
      """;

  private static final String ADD =
      """
      INSERT INTO %s (%s, principal, target, encryption_key, delay_seconds, wake_when_nearly_full,
        created_at) VALUES (?, ?, ?, ?, ?, ?, ?)
      """;

  private static final String REMOVE = "DELETE FROM %s WHERE %s = ?";
  private static final String SET_TARGET =
      "UPDATE %s SET target = ?, encryption_key = ? WHERE %s = ?";
  private static final String SUCCEEDED =
      "UPDATE %s SET succeeded_at = ?, failing_since = NULL WHERE %s = ?";
  private static final String FAILED =
      "UPDATE %s SET failed_at = ?, failing_since = ?, last_error = ? WHERE %s = ?";

  @PersistenceContext private EntityManager entities;

  /** The columns of a webhook that has had no call. */
  record NewWebhook(
      String principal, byte[] target, WebhookDefinition definition, Instant createdAt) {}

  void add(WebhookScope scope, long id, NewWebhook row) {
    sql(ADD, scope)
        .execute(
            entities,
            id,
            row.principal(),
            row.target(),
            keyOf(row.target()),
            row.definition().delaySeconds(),
            row.definition().wakeWhenNearlyFull(),
            row.createdAt());
  }

  /** Reads a webhook without a lock. */
  Optional<StoredWebhook> read(WebhookScope scope, long id) {
    return find(READ, scope, id);
  }

  Optional<StoredWebhook> lock(WebhookScope scope, long id) {
    return find(READ + " FOR UPDATE", scope, id);
  }

  /** Returns false if there was no webhook. */
  boolean remove(WebhookScope scope, long id) {
    return sql(REMOVE, scope).execute(entities, id) > 0;
  }

  void setTarget(WebhookScope scope, long id, byte[] target) {
    sql(SET_TARGET, scope).execute(entities, target, keyOf(target), id);
  }

  void succeeded(StoredWebhook locked, Instant now) {
    sql(SUCCEEDED, locked.scope()).execute(entities, now, locked.id());
  }

  void failed(StoredWebhook locked, String code, Instant now) {
    sql(FAILED, locked.scope()).execute(entities, now, locked.firstFailure(now), code, locked.id());
  }

  private Optional<StoredWebhook> find(String query, WebhookScope scope, long id) {
    return sql(query, scope)
        .list(
            entities,
            row ->
                new StoredWebhook(
                    scope,
                    id,
                    row.text(),
                    row.bytes(),
                    row.number(),
                    row.integer(),
                    row.flag(),
                    row.instant(),
                    row.instant(),
                    row.instant(),
                    row.instant(),
                    row.text()),
            id)
        .stream()
        .findFirst();
  }

  private static long keyOf(byte[] target) {
    return KeyRing.encryptionKey(target).orElseThrow();
  }

  private static SqlStatement sql(String text, WebhookScope scope) {
    return new SqlStatement(text.formatted(scope.table(), scope.idColumn()));
  }
}
