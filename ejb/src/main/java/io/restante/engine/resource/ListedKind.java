package io.restante.engine.resource;

import io.restante.access.Capability;
import io.restante.platform.database.ResultRow;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Describes one kind of resource for {@link ResourceLists}: its tables, columns and sort keys. The
 * texts are parts of SQL statements, and never contain values of a request.
 *
 * @param <T> an item of the list
 */
public interface ListedKind<T> {
  /** Returns the first part of paths and grants, such as {@code queues}. */
  String collection();

  /**
   * Returns the capabilities that allow to read a resource. Each of them is enough. If the caller
   * has no grant in the domain, the audit record has the first one.
   */
  List<Capability> readers();

  /**
   * Returns the tables. The first one has the alias {@code r}, the columns {@code domain_id} and
   * {@code name}, and an index of these two. The others are added with {@code LEFT JOIN} by their
   * primary key, so that the database does not read them where only names are counted.
   */
  String tables();

  /** Returns the columns that {@link #read} reads. */
  String columns();

  /** Returns the condition for {@link ListedState#PAUSED}. */
  default String paused() {
    return "FALSE";
  }

  /** Returns the column with the time at which the counters were found inconsistent. */
  default String inconsistentSince() {
    return "NULL";
  }

  /** Returns the condition without a {@link ListedState}, for kinds that have their own states. */
  default String filter() {
    return "TRUE";
  }

  /** Returns a text that identifies the {@link #filter}. All pages of a list have the same. */
  default String filterKey() {
    return filter();
  }

  /**
   * Returns the numbers that the list can be sorted by: the field of an item, and its SQL. The SQL
   * must not return NULL.
   */
  default Map<String, String> numbers() {
    return Map.of();
  }

  T read(String domain, String name, ResultRow row) throws SQLException;
}
