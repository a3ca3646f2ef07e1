package io.restante.monitoring.overview;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.GrantedPatterns;
import io.restante.engine.resource.ListedKind;
import io.restante.engine.resource.NameRange;
import io.restante.engine.resource.NameRanges;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.persistence.EntityManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a {@link DomainOverview}: each {@link OverviewPart} adds its totals and findings. It reads
 * committed rows, and locks nothing.
 */
public final class OverviewBuilder {
  private static final int MAX_ENTRIES = 100;

  private final EntityManager entities;
  private final Caller caller;
  private final String domain;
  private final long domainId;
  private final Instant now;
  private final Function<List<Capability>, GrantedPatterns> grants;
  private final List<Attention> attention = new ArrayList<>();
  private final List<OverviewFinding> findings = new ArrayList<>();
  private final Map<DomainTotal, Long> totals = new EnumMap<>(DomainTotal.class);

  /** An entry, and the id of its resource. */
  public record ResourceAttention(long id, Attention entry) {}

  /**
   * @param grants returns the patterns on which the caller has one of the capabilities
   */
  OverviewBuilder(
      EntityManager entities,
      Caller caller,
      String domain,
      long domainId,
      Instant now,
      Function<List<Capability>, GrantedPatterns> grants) {
    this.entities = entities;
    this.caller = caller;
    this.domain = domain;
    this.domainId = domainId;
    this.now = now;
    this.grants = grants;
    Stream.of(DomainTotal.values())
        .filter(total -> total != DomainTotal.CONNECTED_DEVICES)
        .forEach(total -> totals.put(total, 0L));
  }

  public String domain() {
    return domain;
  }

  public long domainId() {
    return domainId;
  }

  /** Returns true if one grant lets the caller read all resources of a kind. */
  public boolean mayReadAll(ListedKind<?> kind) {
    return NameRanges.of(grants.apply(kind.readers()), kind.collection())
        .ranges()
        .contains(NameRange.ALL);
  }

  public Caller caller() {
    return caller;
  }

  /** Returns the rows of a list that the caller may read. */
  public Rows rows(ListedKind<?> kind) {
    return rows(kind, kind.tables());
  }

  /** Returns the rows of a list from other tables, for instance with another index. */
  public Rows rows(ListedKind<?> kind, String tables) {
    return new Rows(kind.collection(), tables, "r.id", "r.name").granted(kind.readers(), "r.name");
  }

  /** Returns the rows of a list that have some ids. The tables join them as {@code k.id}. */
  public Rows rows(ListedKind<?> kind, List<Long> ids, String tables) {
    Rows rows =
        rows(kind, "JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k STRAIGHT_JOIN " + tables);
    // In the statement, the tables follow the clock.
    rows.parameters.add(1, JsonList.ofIds(ids));
    return rows;
  }

  /**
   * Returns all rows of the domain. Call {@link Rows#granted} next.
   *
   * @param tables one of them has the alias {@code r}, and the column {@code domain_id}
   * @param id the SQL of the id of a resource
   * @param name the SQL of the part of a resource after its collection
   */
  public Rows rows(String collection, String tables, String id, String name) {
    return new Rows(collection, tables, id, name);
  }

  public void add(Attention entry) {
    attention.add(entry);
  }

  public void add(OverviewFinding finding) {
    findings.add(finding);
  }

  public void add(DomainTotal total, long amount) {
    totals.merge(total, amount, Long::sum);
  }

  DomainOverview result() {
    return new DomainOverview(
        attention.stream()
            .sorted(Comparator.comparing(Attention::reason).thenComparing(Attention::resource))
            .limit(MAX_ENTRIES)
            .toList(),
        findings.stream()
            .sorted(
                Comparator.comparing(OverviewFinding::resource)
                    .thenComparing(OverviewFinding::reason))
            .limit(MAX_ENTRIES)
            .toList(),
        totals);
  }

  /** The resources of one kind. Each method that returns a result is one statement. */
  public final class Rows {
    private final String collection;
    private final String id;
    private final String name;
    private final StringBuilder from;
    private final List<Object> parameters = new ArrayList<>(List.of(now, domainId));
    private boolean hidden;

    private Rows(String collection, String tables, String id, String name) {
      this.collection = collection;
      this.id = id;
      this.name = name;
      this.from =
          new StringBuilder(" FROM (SELECT CAST(? AS DATETIME(3)) AS now) clock JOIN ")
              .append(tables)
              .append(" WHERE r.domain_id = ?");
    }

    /** Keeps the rows for whose name, given as SQL, the caller has one of the capabilities. */
    public Rows granted(List<Capability> readers, String grantedName) {
      NameRanges names = NameRanges.of(grants.apply(readers), collection);
      hidden |= names.isEmpty();
      parameters.addAll(names.parameters());
      return where(names.condition(grantedName));
    }

    public Rows where(String condition) {
      from.append(" AND ").append(condition);
      return this;
    }

    /** Returns the number of rows. */
    public long count() {
      return select("COUNT(*)", "", ResultRow::number).stream().findFirst().orElse(0L);
    }

    /** Adds the sums of some numbers, given as SQL, to the totals. */
    public Rows sum(Map<DomainTotal, String> numbers) {
      Map<DomainTotal, String> ordered = new EnumMap<>(numbers);
      select(
          ordered.values().stream()
              .map(sql -> "SUM(" + sql + ")")
              .collect(Collectors.joining(", ")),
          "",
          row -> {
            for (DomainTotal total : ordered.keySet()) {
              add(total, row.number());
            }
            return true;
          });
      return this;
    }

    /**
     * Returns the first 100 rows by name. Each begins with its resource, such as {@code
     * queues/orders}.
     */
    public <T> List<T> first(String columns, SqlStatement.RowMapper<T> reader) {
      return select(
          "CONCAT('%s/', %s), %s".formatted(collection, name, columns),
          " ORDER BY " + name + " LIMIT " + MAX_ENTRIES,
          reader);
    }

    /** Adds the entries that {@link #find} returns. */
    public void check(AttentionCondition... conditions) {
      find(conditions).forEach(found -> add(found.entry()));
    }

    /**
     * Returns the entries of the first 100 resources that need attention, by their first reason and
     * then by name. So no entry is missing that the overview would show.
     *
     * @param conditions in the order of their reasons
     */
    public List<ResourceAttention> find(AttentionCondition... conditions) {
      StringBuilder columns = new StringBuilder(id + ", " + name);
      StringBuilder first = new StringBuilder("CASE");
      for (AttentionCondition each : conditions) {
        columns.append(", ").append(each.columns());
        first.append(" WHEN %s THEN %d".formatted(each.holds(), List.of(conditions).indexOf(each)));
      }
      String rest =
          " AND %1$s END IS NOT NULL ORDER BY %1$s END, %2$s LIMIT %3$d"
              .formatted(first, name, MAX_ENTRIES);
      return select(columns.toString(), rest, row -> read(row, conditions)).stream()
          .flatMap(List::stream)
          .toList();
    }

    private List<ResourceAttention> read(ResultRow row, AttentionCondition... conditions)
        throws SQLException {
      long resourceId = row.number();
      String resource = collection + "/" + row.text();
      List<ResourceAttention> found = new ArrayList<>();
      for (AttentionCondition condition : conditions) {
        boolean holds = row.flag();
        Attention entry =
            new Attention(
                condition.reason(),
                resource,
                row.numberOrNull(),
                row.instant(),
                row.text(),
                row.text(),
                row.text(),
                row.text());
        if (holds) {
          found.add(new ResourceAttention(resourceId, entry));
        }
      }
      return found;
    }

    private <T> List<T> select(String columns, String rest, SqlStatement.RowMapper<T> reader) {
      return hidden
          ? List.of()
          : new SqlStatement("SELECT " + columns + from + rest)
              .list(entities, reader, parameters.toArray());
    }
  }
}
