package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.access.service.GrantedPatterns;
import io.restante.engine.resource.CursorCodec;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.ListFromClause;
import io.restante.engine.resource.ResourceQuery;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;

/**
 * Lists the mailboxes whose receiver was last seen before a time, by name and without locks. If no
 * receiver was ever seen, the creation of the mailbox counts.
 *
 * <p>A request examines a limited range of names. An index of the times would lack the receivers
 * that were never seen, and each connected device would change it once a minute.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class StaleMailboxes {
  private static final int MAX_EXAMINED = 10_000;

  /** Names have only visible ASCII characters. */
  private static final String AFTER_ALL_NAMES = "\u007f";

  @PersistenceContext private EntityManager entities;
  @Inject private AccessControl access;
  @Inject private DomainService domains;
  @Inject private CursorCodec cursors;
  @Inject private MailboxDescription kind;

  /**
   * A page, which can be empty although more follow.
   *
   * @param nextCursor null if all mailboxes were examined
   */
  public record Page(List<ListedMailbox> items, String nextCursor) {}

  /** Returns a page of the stale mailboxes that the caller may manage. */
  public Page page(Caller caller, ResourceQuery query, Instant seenBefore) {
    String domain = query.domain();
    GrantedPatterns granted = access.patterns(caller, kind.readers(), domain, kind.collection());
    String list =
        "%s/stale-mailboxes?prefix=%s&seenBefore=%s".formatted(domain, query.prefix(), seenBefore);
    String after = query.cursor() == null ? "" : cursors.decryptText(list, query.cursor());
    ListFromClause rows = ListFromClause.of(kind, domains.requireId(domain), granted, query);
    String last = lastToExamine(rows, after);
    List<ListedMailbox> found =
        new SqlStatement(
                "SELECT r.name, "
                    + kind.columns()
                    + rows.sql()
                    + " AND r.name > ? AND r.name <= ? AND COALESCE(v.seen_at, r.created_at) < ?"
                    + " ORDER BY r.name LIMIT ?")
            .list(
                entities,
                row -> kind.read(domain, row.text(), row),
                rows.parametersAnd(after, last, seenBefore, query.limit() + 1));
    if (found.size() > query.limit()) {
      found = found.subList(0, query.limit());
      last = found.get(query.limit() - 1).state().address().mailbox();
    }
    return new Page(
        found.stream().filter(mailbox -> isStillStale(mailbox, seenBefore)).toList(),
        last.equals(AFTER_ALL_NAMES) ? null : cursors.encryptText(list, last));
  }

  private String lastToExamine(ListFromClause rows, String after) {
    List<String> last =
        new SqlStatement(
                "SELECT r.name" + rows.sql() + " AND r.name > ? ORDER BY r.name LIMIT ?, 1")
            .list(entities, ResultRow::text, rows.parametersAnd(after, MAX_EXAMINED - 1));
    return last.isEmpty() ? AFTER_ALL_NAMES : last.get(0);
  }

  /** This node may know a later time than the stored one. */
  private static boolean isStillStale(ListedMailbox mailbox, Instant seenBefore) {
    Instant seenAt = mailbox.state().receiverSeenAt();
    return seenAt == null || seenAt.isBefore(seenBefore);
  }
}
