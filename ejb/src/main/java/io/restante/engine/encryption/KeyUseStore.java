package io.restante.engine.encryption;

import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Table {@code encryption_key_use}: the keys that rows of each table may have. A node confirms its
 * own key before it writes, and then every minute.
 */
@ApplicationScoped
public class KeyUseStore {
  /** The stored answers of idempotent requests. They expire, so they are not encrypted again. */
  static final String IDEMPOTENCY_TABLE = "idempotency_record";

  private static final SqlStatement CONFIRM =
      new SqlStatement(
          "INSERT INTO encryption_key_use (table_name, key_id, confirmed_at) VALUES (?, ?, ?)"
              + " ON DUPLICATE KEY UPDATE confirmed_at = VALUES(confirmed_at)");

  private static final String CLAIM =
      "SELECT * FROM encryption_key_use WHERE id = :id FOR UPDATE SKIP LOCKED";

  @PersistenceContext private EntityManager entities;
  @Inject private Clock clock;

  /** Records that rows of a table may have the key. */
  public void confirm(String table, long key) {
    CONFIRM.execute(entities, table, key, clock.instant());
  }

  List<KeyUse> all() {
    return entities
        .createQuery("select u from KeyUse u order by u.keyId, u.tableName", KeyUse.class)
        .getResultList();
  }

  List<KeyUse> ofKeys(Collection<Long> keys) {
    return entities
        .createQuery(
            "select u from KeyUse u where u.keyId in :keys order by u.keyId, u.tableName",
            KeyUse.class)
        .setParameter("keys", keys)
        .getResultList();
  }

  /** Locks an entry, unless another node has locked it. */
  @SuppressWarnings("unchecked")
  Optional<KeyUse> claim(long id) {
    return entities
        .createNativeQuery(CLAIM, KeyUse.class)
        .setParameter("id", id)
        .getResultStream()
        .findFirst();
  }

  void remove(KeyUse use) {
    entities.remove(use);
  }

  /** Removes keys of stored answers that no node has confirmed since a time. */
  void removeOfAnswers(Instant until) {
    entities
        .createQuery("delete from KeyUse u where u.tableName = :table and u.confirmedAt < :until")
        .setParameter("table", IDEMPOTENCY_TABLE)
        .setParameter("until", until)
        .executeUpdate();
  }
}
