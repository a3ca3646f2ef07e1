package io.restante.access.service;

import io.restante.platform.database.BulkInsert;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The column {@code last_used_on} of table {@code access_token}. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class TokenUseStore {
  private static final BulkInsert<Map.Entry<Long, Instant>> STORE =
      new BulkInsert<>(
          "UPDATE access_token SET last_used_on = ? WHERE id = ?",
          (use, row) -> {
            row.setObject(1, BulkInsert.utc(use.getValue()));
            row.setLong(2, use.getKey());
          });

  @PersistenceContext private EntityManager entities;

  /**
   * Stores days. Locks only the rows of these tokens.
   *
   * @param uses the id of each token, ascending, and its day
   */
  public void store(List<Map.Entry<Long, Instant>> uses) {
    STORE.run(entities, uses);
  }
}
