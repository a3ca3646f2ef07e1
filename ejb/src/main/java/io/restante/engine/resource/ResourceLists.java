package io.restante.engine.resource;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.access.service.GrantedPatterns;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeSet;

/**
 * Lists the resources of a domain that a caller may read, with their counters. Reads committed data
 * without locks.
 *
 * <p>One statement reads a page. The first page also counts the list, and the cursors carry this
 * total ({@link CountedPosition}). No statement reads messages or envelopes. A page begins after
 * the {@link SortPosition} of the last item before it, so resources that are created or deleted
 * between two requests do not move the others. If the list is sorted by name, the database reads
 * only the rows of the page, else the rows of all resources that match.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ResourceLists {
  @PersistenceContext private EntityManager entities;
  @Inject private AccessControl access;
  @Inject private DomainService domains;
  @Inject private CursorCodec cursors;

  private record PositionedItem<T>(SortPosition place, T item) {}

  /**
   * Returns a page of the list.
   *
   * @throws NotFoundException if there is no such domain, or the caller has no grant in it
   * @throws RestanteException CURSOR_INVALID or CURSOR_EXPIRED
   */
  public <T> ResourcePage<T> page(Caller caller, ListedKind<T> kind, ResourceQuery query) {
    String number = number(kind, query.sort());
    String collection = kind.collection();
    GrantedPatterns granted = access.patterns(caller, kind.readers(), query.domain(), collection);
    String list = query.list(collection);
    String cursor =
        query.cursor() == null
            ? SortPosition.BEFORE_ALL.text()
            : cursors.decryptText(list, query.cursor());
    ListFromClause rows =
        ListFromClause.of(kind, domains.requireId(query.domain()), granted, query);
    String selection = kind.tables() + kind.filterKey() + rows.parameters();
    CountedPosition start = CountedPosition.parse(cursor, selection);
    SortPosition after = SortPosition.parse(start.position());

    long total = start.total() == null ? count(rows) : start.total();
    List<PositionedItem<T>> found =
        new SqlStatement(page(number, kind.columns(), rows.sql()))
            .list(
                entities,
                row -> read(kind, query.domain(), row),
                rows.parametersAnd(
                    after.number(), after.number(), after.name(), query.limit() + 1));
    List<PositionedItem<T>> taken = found.subList(0, Math.min(found.size(), query.limit()));
    return new ResourcePage<>(
        taken.stream().map(PositionedItem::item).toList(),
        total,
        taken.size() == found.size()
            ? null
            : cursors.encryptText(
                list, new CountedPosition(taken.getLast().place().text(), total).text(selection)));
  }

  private long count(ListFromClause rows) {
    return new SqlStatement("SELECT COUNT(*)" + rows.sql())
        .list(entities, ResultRow::number, rows.parametersAnd())
        .getFirst();
  }

  /**
   * Returns the SQL of the number to sort by. It is constant if the list is sorted by name only.
   */
  private static String number(ListedKind<?> kind, String sort) {
    if (ResourceQuery.BY_NAME.equals(sort)) {
      return "0";
    }
    String number = kind.numbers().get(sort);
    if (number == null) {
      throw new ValidationFailedException(
          "sort", "must be name or one of " + new TreeSet<>(kind.numbers().keySet()));
    }
    return number;
  }

  private static String page(String number, String columns, String rows) {
    return "SELECT %1$s AS number, r.name, %2$s%3$s AND (%1$s < ? OR %1$s = ? AND r.name > ?)"
            .formatted(number, columns, rows)
        + " ORDER BY number DESC, r.name LIMIT ?";
  }

  private static <T> PositionedItem<T> read(ListedKind<T> kind, String domain, ResultRow row)
      throws SQLException {
    SortPosition place = new SortPosition(row.number(), row.text());
    return new PositionedItem<>(place, kind.read(domain, place.name(), row));
  }
}
