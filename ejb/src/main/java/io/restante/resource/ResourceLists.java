package io.restante.resource;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.database.Row;
import io.restante.database.Sql;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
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
 * <p>One statement reads a page, and one the total. Neither reads messages or envelopes. A page
 * begins after the {@link Place} of the last item before it, so resources that are created or
 * deleted between two requests do not move the others. If the list is sorted by name, the database
 * reads only the rows of the page, else the rows of all resources that match.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ResourceLists {
  @PersistenceContext private EntityManager entities;
  @Inject private AccessControl access;
  @Inject private DomainService domains;
  @Inject private Cursors cursors;

  private record Placed<T>(Place place, T item) {}

  /**
   * Returns a page of the list.
   *
   * @throws NotFoundException if there is no such domain, or the caller has no grant in it
   * @throws RestanteException CURSOR_INVALID or CURSOR_EXPIRED
   */
  public <T> ResourcePage<T> page(Caller caller, ListedKind<T> kind, ResourceQuery query) {
    return page(caller, kind, query, null);
  }

  /**
   * Returns a page of the list without one resource.
   *
   * @param hidden its name, or null
   */
  public <T> ResourcePage<T> page(
      Caller caller, ListedKind<T> kind, ResourceQuery query, String hidden) {
    String number = number(kind, query.sort());
    String collection = kind.collection();
    List<String> granted = access.patterns(caller, kind.readers(), query.domain(), collection);
    String list = query.list(collection);
    Place after =
        query.cursor() == null
            ? Place.BEFORE_ALL
            : Place.parse(cursors.decryptText(list, query.cursor()));
    ListedRows rows =
        ListedRows.of(kind, domains.requireId(query.domain()), granted, query).without(hidden);

    long total =
        new Sql("SELECT COUNT(*)" + rows.sql())
            .list(entities, Row::number, rows.parametersAnd())
            .get(0);
    List<Placed<T>> found =
        new Sql(page(number, kind.columns(), rows.sql()))
            .list(
                entities,
                row -> read(kind, query.domain(), row),
                rows.parametersAnd(
                    after.number(), after.number(), after.name(), query.limit() + 1));
    List<Placed<T>> taken = found.subList(0, Math.min(found.size(), query.limit()));
    return new ResourcePage<>(
        taken.stream().map(Placed::item).toList(),
        total,
        taken.size() == found.size()
            ? null
            : cursors.encryptText(list, taken.get(taken.size() - 1).place().text()));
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

  private static <T> Placed<T> read(ListedKind<T> kind, String domain, Row row)
      throws SQLException {
    Place place = new Place(row.number(), row.text());
    return new Placed<>(place, kind.read(domain, place.name(), row));
  }
}
