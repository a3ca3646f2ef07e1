package io.restante.delivery.webhook;

import io.restante.mailbox.store.WakeUpStore;
import io.restante.mailbox.store.WakeUpStore.MailboxSnapshot;
import io.restante.mailbox.store.WebhookOutboxEvents;
import io.restante.platform.database.BulkUpdate;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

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
  private static final List<String> COLUMNS =
      List.of(
          "principal",
          "target",
          "encryption_key",
          "delay_seconds",
          "silent_when_nearly_full",
          "created_at",
          "succeeded_at",
          "failed_at",
          "failing_since",
          "last_error");

  private static final String READ =
      "SELECT " + String.join(", ", COLUMNS) + " FROM %s WHERE %s = ?";

  /** At most one of the two webhooks has a row in the result. */
  private static final SqlStatement SERVED =
      new SqlStatement(
          """
          SELECT %s, own.mailbox_id IS NULL, %s FROM %s
            LEFT JOIN mailbox_webhook own ON m.webhook AND own.mailbox_id = m.id
            LEFT JOIN domain_webhook shared ON own.mailbox_id IS NULL AND shared.domain_id = m.domain_id
            WHERE own.mailbox_id IS NOT NULL OR shared.domain_id IS NOT NULL
          """
              .formatted(
                  WakeUpStore.SNAPSHOT_COLUMNS,
                  COLUMNS.stream()
                      .map("COALESCE(own.%1$s, shared.%1$s)"::formatted)
                      .collect(Collectors.joining(", ")),
                  WakeUpStore.SNAPSHOT_TABLES));

  private static final String RESULTS =
      """
      %s BIGINT
      succeeded_at DATETIME(3)
      failed_at DATETIME(3)
      failing_since DATETIME(3)
      last_error VARCHAR(64)
      """;

  private static final String ADD =
      """
      INSERT INTO %s (%s, principal, target, encryption_key, delay_seconds, silent_when_nearly_full,
        created_at) VALUES (?, ?, ?, ?, ?, ?, ?)
      """;

  private static final String REMOVE = "DELETE FROM %s WHERE %s = ?";
  private static final String SET_TARGET =
      "UPDATE %s SET target = ?, encryption_key = ? WHERE %s = ?";
  @PersistenceContext private EntityManager entities;

  /** The columns of a webhook that has had no call. */
  record NewWebhook(
      String principal, byte[] target, WebhookDefinition definition, Instant createdAt) {}

  /** A mailbox with its own webhook, or else that of its domain. */
  record ServedMailbox(MailboxSnapshot mailbox, StoredWebhook webhook) {
    WebhookOutboxEvents events(boolean isBroadcast) {
      return new WebhookOutboxEvents(mailbox.id(), webhook.delaySeconds(), isBroadcast);
    }
  }

  /** Returns those of the mailboxes that have a webhook, with one statement. Takes no lock. */
  List<ServedMailbox> served(Collection<Long> mailboxIds, Instant now) {
    return SERVED.list(
        entities,
        row -> {
          MailboxSnapshot mailbox = MailboxSnapshot.read(row);
          return new ServedMailbox(
              mailbox,
              row.flag()
                  ? webhook(WebhookScope.DOMAIN, mailbox.domainId(), row)
                  : webhook(WebhookScope.MAILBOX, mailbox.id(), row));
        },
        now,
        JsonList.ofIds(mailboxIds));
  }

  void add(WebhookScope scope, long id, NewWebhook row) {
    sql(ADD, scope)
        .execute(
            entities,
            id,
            row.principal(),
            row.target(),
            keyOf(row.target()),
            row.definition().delaySeconds(),
            !row.definition().wakeWhenNearlyFull(),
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

  /** Locks those webhooks that exist, by ascending id. */
  List<StoredWebhook> lockAll(WebhookScope scope, SortedSet<Long> ids) {
    String id = "w." + scope.idColumn();
    return new RowLock<>(
            id + ", " + SqlStatement.columns("w", COLUMNS),
            scope.table() + " w",
            id,
            "",
            row -> webhook(scope, row.number(), row))
        .lock(entities, ids, true);
  }

  /** Writes the results of the last calls of locked webhooks. */
  void saveResults(WebhookScope scope, Collection<StoredWebhook> webhooks) {
    new BulkUpdate(scope.table() + " w", RESULTS.formatted(scope.idColumn()))
        .run(
            entities,
            webhooks,
            webhook ->
                Arrays.asList(
                    webhook.id(),
                    webhook.succeededAt(),
                    webhook.failedAt(),
                    webhook.failingSince(),
                    webhook.lastError()));
  }

  private Optional<StoredWebhook> find(String query, WebhookScope scope, long id) {
    return sql(query, scope).list(entities, row -> webhook(scope, id, row), id).stream()
        .findFirst();
  }

  private static StoredWebhook webhook(WebhookScope scope, long id, ResultRow row)
      throws SQLException {
    return new StoredWebhook(
        scope,
        id,
        row.text(),
        row.bytes(),
        row.number(),
        row.integer(),
        !row.flag(),
        row.instant(),
        row.instant(),
        row.instant(),
        row.instant(),
        row.text());
  }

  private static long keyOf(byte[] target) {
    return KeyRing.encryptionKey(target).orElseThrow();
  }

  private static SqlStatement sql(String text, WebhookScope scope) {
    return new SqlStatement(text.formatted(scope.table(), scope.idColumn()));
  }
}
