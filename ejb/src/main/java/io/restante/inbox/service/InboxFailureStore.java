package io.restante.inbox.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Table {@code inbox_failure}: the whole text of the last failure of a message, encrypted. A
 * transaction writes it after it has locked the row in {@code inbox}, and commits both together.
 * The row is deleted with that of the inbox. Reads take no locks.
 */
@ApplicationScoped
class InboxFailureStore extends InboxTable implements EncryptedTable {
  private static final String STORE =
      "INSERT INTO inbox_failure (domain, scope, message_id, source, encryption_key, detail)"
          + " VALUES (?, ?, ?, ?, ?, ?) ON DUPLICATE KEY UPDATE source = VALUES(source),"
          + " encryption_key = VALUES(encryption_key), detail = VALUES(detail)";

  private static final String SELECT =
      "SELECT f.domain, f.scope, f.message_id, f.source, f.encryption_key, f.detail FROM ";

  private static final String OF_KEYS =
      SELECT
          + KEYS
          + " STRAIGHT_JOIN inbox_failure f FORCE INDEX (inbox_failure_message)"
          + " ON f.domain = k.domain AND f.scope = k.scope AND f.message_id = k.id";

  private static final String OF_ID = SELECT + "inbox_failure f WHERE f.id = ?";

  private static final String REPLACE_DETAIL =
      "UPDATE inbox_failure SET encryption_key = ?, detail = ? WHERE id = ?";

  @Inject private KeyRing keys;

  private record FailureRow(MessageKey message, String source, EncryptedBody detail) {
    static FailureRow of(ResultRow row) throws SQLException {
      InboxScope scope = new InboxScope(row.text(), row.text());
      MessageKey message = new MessageKey(scope, new MessageId(row.text()));
      return new FailureRow(message, row.text(), EncryptedBody.of(row));
    }
  }

  /** Stores a failure. It replaces the earlier one. */
  void store(MessageKey message, FailureText failure) {
    EncryptedBody detail =
        EncryptedBody.encrypt(keys, failure.text().getBytes(UTF_8), purpose(message));
    update(
        STORE,
        message.scope().domain(),
        message.scope().name(),
        message.id().value(),
        failure.source(),
        detail.encryptionKey(),
        detail.bytes());
  }

  /** Returns the stored failures of records, as far as this node can decrypt them. */
  Map<MessageKey, FailureText> find(List<InboxRecord> records) {
    List<InboxRecord> failed = records.stream().filter(each -> each.lastError() != null).toList();
    Map<MessageKey, FailureText> found = new HashMap<>();
    if (!failed.isEmpty()) {
      for (FailureRow row : rows(OF_KEYS, FailureRow::of, json(failed))) {
        keys.decrypt(row.detail().bytes(), purpose(row.message()))
            .map(text -> new FailureText(new String(text, UTF_8), row.source()))
            .ifPresent(failure -> found.put(row.message(), failure));
      }
    }
    return found;
  }

  /**
   * Returns the records with their whole errors. A record stays as it is if an earlier build has
   * recorded a later failure, whose text is then in the record itself.
   */
  List<InboxRecord> complete(List<InboxRecord> records) {
    Map<MessageKey, FailureText> failures = find(records);
    return records.stream()
        .map(
            each -> {
              FailureText failure = failures.get(MessageKey.of(each));
              return failure != null && failure.classes().equals(each.lastError())
                  ? withError(each, failure.text())
                  : each;
            })
        .toList();
  }

  static InboxRecord withError(InboxRecord found, String error) {
    return new InboxRecord(
        found.scope(),
        found.message(),
        found.receivedAt(),
        found.updatedAt(),
        found.completedAt(),
        found.deadAt(),
        found.attempts(),
        error);
  }

  @Override
  public String name() {
    return "inbox_failure";
  }

  @Override
  public List<String> primaryKey() {
    return List.of("id");
  }

  /** A record is complete without the messages of its exception. */
  @Override
  public boolean isNeededByEveryNode() {
    return false;
  }

  @Override
  public int encryptAgain(RowKey key) {
    Consumer<EncryptedBody> replace =
        again -> update(REPLACE_DETAIL, again.encryptionKey(), again.bytes(), key.id());
    return rows(OF_ID, FailureRow::of, key.id()).stream()
        .mapToInt(row -> row.detail().encryptAgain(keys, purpose(row.message()), replace))
        .sum();
  }

  private String purpose(MessageKey message) {
    return KeyRing.purpose(
        name(), message.scope().domain(), message.scope().name(), message.id().value());
  }

  private static String json(List<InboxRecord> records) {
    return JsonList.of(
        records,
        (each, json) ->
            json.writeStartArray()
                .write(each.scope().domain())
                .write(each.scope().name())
                .write(each.message().id().value())
                .writeEnd());
  }
}
