package io.restante.engine.prepared;

import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Map;

/**
 * Encrypts the bodies in table {@code prepared_part} again after a key rotation. Its rows stay for
 * long only while they are in doubt.
 */
@ApplicationScoped
class EncryptedParts implements EncryptedTable {
  private static final SqlStatement READ =
      new SqlStatement(
          "SELECT nonce, purpose, encryption_key, body FROM prepared_part WHERE millis = ? AND part = ?");
  private static final SqlStatement STORE =
      new SqlStatement(
          "UPDATE prepared_part SET body = ?, encryption_key = ? WHERE millis = ? AND nonce = ? AND part = ?");

  @PersistenceContext private EntityManager entities;
  @Inject private KeyRing keys;

  @Override
  public String name() {
    return "prepared_part";
  }

  /** The nonce only tells commits apart that have the same millisecond. */
  @Override
  public List<String> primaryKey() {
    return List.of("millis", "part");
  }

  @Override
  public int encryptAgain(RowKey key) {
    int bytes = 0;
    for (Map.Entry<Long, PreparedPartRow.Body> stored :
        READ.list(
            entities,
            row -> Map.entry(row.number(), PreparedPartRow.Body.read(row)),
            key.id(),
            key.sequence())) {
      PreparedPartRow.Body again = stored.getValue().encryptedAgain(keys).orElse(null);
      if (again != null) {
        STORE.execute(
            entities,
            again.bytes(),
            again.encryptionKey(),
            key.id(),
            stored.getKey(),
            key.sequence());
        bytes += again.bytes().length;
      }
    }
    return bytes;
  }
}
