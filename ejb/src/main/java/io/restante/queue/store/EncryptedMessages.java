package io.restante.queue.store;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.message.MessageKey;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/**
 * The encrypted table of message bodies. If the current key changes, the bodies are encrypted
 * again.
 */
@ApplicationScoped
class EncryptedMessages implements EncryptedTable {
  private static final SqlStatement STORE =
      new SqlStatement(
          "UPDATE queue_body SET body = ?, encryption_key = ? WHERE queue_id = ? AND sequence = ?");

  @PersistenceContext private EntityManager entities;
  @Inject private MessageStore store;
  @Inject private MessageEncryption encryption;

  @Override
  public String name() {
    return "queue_body";
  }

  @Override
  public List<String> primaryKey() {
    return List.of("queue_id", "sequence");
  }

  @Override
  public int encryptAgain(RowKey row) {
    MessageKey key = new MessageKey(row.id(), row.sequence());
    return store.messages(List.of(key)).stream()
        .findFirst()
        .flatMap(
            message ->
                encryption.encryptAgain(
                    key.queueId(), message.messageId(), store.bodies(List.of(key)).get(key)))
        .map(body -> store(key, body))
        .orElse(0);
  }

  private int store(MessageKey key, EncryptedBody body) {
    STORE.execute(entities, body.bytes(), body.encryptionKey(), key.queueId(), key.sequence());
    return body.bytes().length;
  }
}
