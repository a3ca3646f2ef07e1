package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.access.service.GrantedPatterns;
import io.restante.engine.resource.CursorCodec;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.ListFromClause;
import io.restante.engine.resource.ListedKind;
import io.restante.engine.resource.ResourceQuery;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads pages of mailboxes or devices by name, without locks. It counts no total, so the cost of a
 * page does not grow with the domain.
 *
 * <p>A search by the time of the last use examines a limited range of names. An index of the times
 * would lack the receivers that were never seen, and each connected device would change it once a
 * minute.
 */
@ApplicationScoped
class ReceiverScan {
  private static final int MAX_EXAMINED = 10_000;

  /** Names have only visible ASCII characters. */
  private static final String AFTER_ALL_NAMES = "\u007f";

  @PersistenceContext private EntityManager entities;
  @Inject private AccessControl access;
  @Inject private DomainService domains;
  @Inject private CursorCodec cursors;

  /**
   * A list that can be scanned.
   *
   * @param name the last part of its path
   * @param lastUse the SQL of the stored time of the last use, which is never NULL
   * @param seenAt returns when the receiver was last seen, or null. This node may know a later time
   *     than the stored one
   */
  record Source<T>(String name, ListedKind<T> kind, String lastUse, Function<T, Instant> seenAt) {
    private Map.Entry<String, T> read(String domain, ResultRow row) throws SQLException {
      String item = row.text();
      return Map.entry(item, kind.read(domain, item, row));
    }

    private boolean isUnseenSince(T item, Instant time) {
      Instant seen = seenAt.apply(item);
      return seen == null || seen.isBefore(time);
    }
  }

  /**
   * Returns a page of the items that the caller may read.
   *
   * @param seenBefore null for all items
   */
  <T> ScannedPage<T> page(
      Caller caller, Source<T> source, ResourceQuery query, Instant seenBefore) {
    String domain = query.domain();
    ListedKind<T> kind = source.kind();
    GrantedPatterns granted = access.patterns(caller, kind.readers(), domain, kind.collection());
    String list =
        "%s/%s?prefix=%s&seenBefore=%s"
            .formatted(domain, source.name(), query.prefix(), seenBefore);
    String after = query.cursor() == null ? "" : cursors.decryptText(list, query.cursor());
    ListFromClause rows = ListFromClause.of(kind, domains.requireId(domain), granted, query);
    boolean all = seenBefore == null;
    String last = all ? AFTER_ALL_NAMES : lastToExamine(rows, after);
    List<Map.Entry<String, T>> found =
        new SqlStatement(
                "SELECT r.name, "
                    + kind.columns()
                    + rows.sql()
                    + " AND r.name > ?"
                    + (all ? "" : " AND r.name <= ? AND " + source.lastUse() + " < ?")
                    + " ORDER BY r.name LIMIT ?")
            .list(
                entities,
                row -> source.read(domain, row),
                all
                    ? rows.parametersAnd(after, query.limit() + 1)
                    : rows.parametersAnd(after, last, seenBefore, query.limit() + 1));
    if (found.size() > query.limit()) {
      found = found.subList(0, query.limit());
      last = found.get(query.limit() - 1).getKey();
    }
    return new ScannedPage<>(
        found.stream()
            .map(Map.Entry::getValue)
            .filter(item -> all || source.isUnseenSince(item, seenBefore))
            .toList(),
        last.equals(AFTER_ALL_NAMES) ? null : cursors.encryptText(list, last));
  }

  private String lastToExamine(ListFromClause rows, String after) {
    List<String> last =
        new SqlStatement(
                "SELECT r.name" + rows.sql() + " AND r.name > ? ORDER BY r.name LIMIT ?, 1")
            .list(entities, ResultRow::text, rows.parametersAnd(after, MAX_EXAMINED - 1));
    return last.isEmpty() ? AFTER_ALL_NAMES : last.get(0);
  }
}
