package io.restante.platform.database.entity;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityTransaction;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import org.hibernate.engine.spi.SessionImplementor;

/**
 * Reads entities by their id. Use it instead of {@code EntityManager.find}: if the pool closes the
 * connection after an error, Hibernate drops the error and returns null (HHH-12472). A failure of
 * the database would then be answered as {@code NOT_FOUND}.
 */
public final class EntityLookup {
  private static final String CONNECTION_FAILED = "08000";

  private EntityLookup() {}

  /** Returns the entity, or null if it does not exist. */
  public static <T> T find(EntityManager entities, Class<T> type, Object id) {
    return requireRead(entities, entities.find(type, id));
  }

  /** Locks the entity and returns it, or null if it does not exist. */
  public static <T> T lock(EntityManager entities, Class<T> type, Object id) {
    return requireRead(entities, entities.find(type, id, LockModeType.PESSIMISTIC_WRITE));
  }

  private static <T> T requireRead(EntityManager entities, T found) {
    if (found == null) {
      EntityTransaction transaction = entities.unwrap(SessionImplementor.class).accessTransaction();
      if (transaction.isActive() && transaction.getRollbackOnly()) {
        throw new PersistenceException(
            new SQLException("The transaction has lost its connection.", CONNECTION_FAILED));
      }
    }
    return found;
  }
}
