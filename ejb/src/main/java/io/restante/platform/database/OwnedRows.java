package io.restante.platform.database;

import jakarta.persistence.EntityManager;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * The rows that belong to owners such as mailboxes. Measures and deletes the rows of many owners
 * with one statement for each table. The transaction must have locked the owners.
 *
 * @param tables the tables, in the order of their deletion
 */
public record OwnedRows(List<Table> tables) {
  /** The size of the bodies at which a batch of deletions is full. */
  public static final long MAX_BYTES = 16L << 20;

  /** The owners that share a transaction have fewer rows together. */
  static final int MAX_SHARED_ROWS = 5_000;

  /**
   * A table with the alias {@code t}.
   *
   * @param index an index that begins with the column {@code owner}
   * @param bytes the SQL for the size of a row's body
   */
  public record Table(String name, String index, String owner, String bytes) {
    /** A table whose rows are small. */
    public Table(String name, String index, String owner) {
      this(name, index, owner, "0");
    }

    /** Deletes the rows of owners, and locks them in the order of the owners. */
    public void delete(EntityManager entities, SortedSet<Long> owners) {
      if (owners.size() == 1) {
        // A deletion with a join first collects its rows, and one owner may have millions.
        new SqlStatement("DELETE FROM %s WHERE %s = ?".formatted(name, owner))
            .execute(entities, owners.first());
      } else if (!owners.isEmpty()) {
        new SqlStatement("DELETE t FROM " + ofOwners()).execute(entities, JsonList.ofIds(owners));
      }
    }

    /** Reads at most {@link #MAX_SHARED_ROWS} rows, in the order of the owners. */
    private List<Map.Entry<Long, Size>> sizes(EntityManager entities, Collection<Long> owners) {
      return new SqlStatement(
              """
              SELECT r.id, COUNT(*), SUM(r.bytes)
              FROM (SELECT k.id, %s AS bytes FROM %s LIMIT %d) r GROUP BY r.id
              """
                  .formatted(bytes, ofOwners(), MAX_SHARED_ROWS))
          .list(
              entities,
              row -> Map.entry(row.number(), new Size(row.number(), row.number())),
              JsonList.ofIds(owners));
    }

    private String ofOwners() {
      return "JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k"
          + " STRAIGHT_JOIN %s t FORCE INDEX (%s) ON t.%s = k.id".formatted(name, index, owner);
    }
  }

  record Size(long rows, long bytes) {
    static final Size NONE = new Size(0, 0);

    Size plus(Size other) {
      return new Size(rows + other.rows, bytes + other.bytes);
    }
  }

  public OwnedRows(Table... tables) {
    this(List.of(tables));
  }

  /**
   * Chooses the owners whose rows one transaction can delete. Counts the rows, because the counters
   * of an owner may be inconsistent.
   *
   * @return true for a chosen owner, and false for one that fills a batch alone. Owners that no
   *     longer fit are absent, but never the first one
   */
  public Map<Long, Boolean> choose(EntityManager entities, SortedSet<Long> owners) {
    Map<Long, Size> sizes = new HashMap<>();
    for (Table table : tables) {
      table
          .sizes(entities, owners)
          .forEach(size -> sizes.merge(size.getKey(), size.getValue(), Size::plus));
    }
    return choose(owners, sizes);
  }

  static Map<Long, Boolean> choose(SortedSet<Long> owners, Map<Long, Size> sizes) {
    Map<Long, Boolean> chosen = new LinkedHashMap<>();
    long rowsRead = 0;
    long bytes = 0;
    for (Long owner : owners) {
      Size size = sizes.getOrDefault(owner, Size.NONE);
      rowsRead += size.rows();
      if (size.rows() >= BoundedSweep.BATCH_SIZE || size.bytes() >= MAX_BYTES) {
        chosen.put(owner, false);
      } else if (rowsRead < MAX_SHARED_ROWS && bytes + size.bytes() < MAX_BYTES) {
        // Below the limit of rows, no statement can have stopped before the end of this owner.
        bytes += size.bytes();
        chosen.put(owner, true);
      }
    }
    return chosen;
  }

  /** Deletes all rows of the owners. */
  public void delete(EntityManager entities, SortedSet<Long> owners) {
    tables.forEach(table -> table.delete(entities, owners));
  }
}
