package io.restante.platform.database;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import org.hibernate.Session;

/**
 * The statements that lock and read rows of one table, the lowest id first.
 *
 * @param <T> a row as it is read
 */
public final class RowLock<T> {
  private static final String SKIP_LOCKED = " SKIP LOCKED";
  private static final String IDS =
      "JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k STRAIGHT_JOIN ";

  private final SqlStatement.RowMapper<T> reader;
  private final SqlStatement one;
  private final SqlStatement several;
  private final SqlStatement oneIfFree;
  private final SqlStatement severalIfFree;
  private final SqlStatement existing;
  private final SqlStatement unlocked;

  /**
   * @param columns the columns to read
   * @param table the table with its alias, such as {@code queue_counter c}
   * @param id the primary key of the table, such as {@code c.queue_id}
   * @param joined joins of further tables, by their primary keys
   */
  public RowLock(
      String columns, String table, String id, String joined, SqlStatement.RowMapper<T> reader) {
    String select = "SELECT " + columns + " FROM ";
    String rows = table + " FORCE INDEX (PRIMARY)";
    String lockOne = select + rows + joined + " WHERE " + id + " = ? FOR UPDATE";
    String readSeveral = select + IDS + rows + " ON " + id + " = k.id" + joined;
    // Locks the rows in the order of the list.
    String lockSeveral = readSeveral + " FOR UPDATE";
    this.unlocked = new SqlStatement(readSeveral);
    this.reader = reader;
    this.existing =
        new SqlStatement("SELECT " + id + " FROM " + IDS + table + " ON " + id + " = k.id");
    this.one = new SqlStatement(lockOne);
    this.several = new SqlStatement(lockSeveral);
    this.oneIfFree = new SqlStatement(lockOne + SKIP_LOCKED);
    this.severalIfFree = new SqlStatement(lockSeveral + SKIP_LOCKED);
  }

  /**
   * Locks and returns the rows that exist.
   *
   * @param waiting whether to wait for rows that another transaction has locked. If false, they are
   *     left out
   */
  public List<T> lock(EntityManager entities, SortedSet<Long> ids, boolean waiting) {
    requireFreshReads(entities);
    return ids.size() == 1
        ? (waiting ? one : oneIfFree).list(entities, reader, ids.first())
        : (waiting ? several : severalIfFree).list(entities, reader, JsonList.ofIds(ids));
  }

  /**
   * Decisions use rows that are read after the lock. With REPEATABLE READ, such reads could return
   * rows from before it, and with READ UNCOMMITTED rows that are rolled back later. The pool knows
   * the level, so the check costs no statement.
   */
  public static void requireFreshReads(EntityManager entities) {
    int level = entities.unwrap(Session.class).doReturningWork(Connection::getTransactionIsolation);
    boolean repeatable = level == Connection.TRANSACTION_REPEATABLE_READ;
    if (repeatable || level == Connection.TRANSACTION_READ_UNCOMMITTED) {
      throw new RestanteException(
          ErrorCode.UNSUPPORTED_CAPABILITY,
          "The transaction has the isolation level "
              + (repeatable ? "REPEATABLE READ" : "READ UNCOMMITTED")
              + ", with which updates could be lost. Nothing was changed. Use READ COMMITTED on the"
              + " datasource RestanteDS.");
    }
  }

  /** Returns the ids of those rows that exist. Takes no lock. */
  public List<Long> existing(EntityManager entities, Collection<Long> ids) {
    return existing.list(entities, ResultRow::number, JsonList.ofIds(ids));
  }

  /** Returns the rows that exist. Takes no lock. */
  public List<T> read(EntityManager entities, Collection<Long> ids) {
    return unlocked.list(entities, reader, JsonList.ofIds(ids));
  }
}
