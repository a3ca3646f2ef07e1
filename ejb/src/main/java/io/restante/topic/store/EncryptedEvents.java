package io.restante.topic.store;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/** The encrypted tables of events. If the current key changes, the events are encrypted again. */
abstract class EncryptedEvents implements EncryptedTable {

  @PersistenceContext private EntityManager entities;
  @Inject private EventEncryption encryption;

  /** The bodies of retained events. */
  @ApplicationScoped
  static class Retained extends EncryptedEvents {
    @Override
    public String name() {
      return "topic_body";
    }

    @Override
    String tables() {
      return "topic_body JOIN topic_event USING (topic_id, position)";
    }
  }

  /** The bodies of the latest events of keys. */
  @ApplicationScoped
  static class Latest extends EncryptedEvents {
    @Override
    public String name() {
      return "topic_latest";
    }

    @Override
    String tables() {
      return name();
    }
  }

  /** Returns the tables with the id and the body of an event, for {@code FROM}. */
  abstract String tables();

  @Override
  public List<String> primaryKey() {
    return List.of("topic_id", "position");
  }

  @Override
  public int encryptAgain(RowKey row) {
    return new SqlStatement(
            "SELECT event_id, encryption_key, body FROM "
                + tables()
                + " WHERE topic_id = ? AND position = ?")
            .list(
                entities,
                found -> encryption.encryptAgain(row.id(), found.text(), EncryptedBody.of(found)),
                row.id(),
                row.sequence())
            .stream()
            .flatMap(body -> body.stream())
            .mapToInt(body -> store(row, body))
            .sum();
  }

  private int store(RowKey row, EncryptedBody body) {
    new SqlStatement(
            "UPDATE "
                + name()
                + " SET body = ?, encryption_key = ? WHERE topic_id = ? AND position = ?")
        .execute(entities, body.bytes(), body.encryptionKey(), row.id(), row.sequence());
    return body.bytes().length;
  }
}
