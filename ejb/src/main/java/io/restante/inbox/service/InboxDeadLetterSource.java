package io.restante.inbox.service;

import io.restante.access.Capability;
import io.restante.inbox.InboxScope;
import io.restante.monitoring.deadletter.DeadLetterResourceQuery;
import io.restante.monitoring.deadletter.DeadLetterSource;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Comparator;
import java.util.List;

/**
 * Supplies the dead messages of the inbox for the count of dead letters by reason. The reason is
 * the class of the exception.
 */
@ApplicationScoped
class InboxDeadLetterSource implements DeadLetterSource {
  /** Reads one entry of the index for each scope. */
  private static final SqlStatement SCOPES =
      new SqlStatement(
          "SELECT scope FROM inbox FORCE INDEX (inbox_dead) WHERE domain = ?"
              + " GROUP BY domain, scope HAVING MAX(dead_at) IS NOT NULL LIMIT 10000");

  @PersistenceContext private EntityManager entities;

  @Override
  public String collection() {
    return "inbox";
  }

  @Override
  public Capability reader() {
    return Capability.INBOX_OPERATE;
  }

  @Override
  public List<RankedResource> resources(DeadLetterResourceQuery search) {
    // Grants name encoded scopes, so the database cannot select or sort them.
    return SCOPES.list(entities, ResultRow::text, search.domain()).stream()
        .map(
            scope ->
                new RankedResource(
                    0, name(search.domain(), scope), List.of(search.domain(), scope)))
        .filter(
            holder ->
                search.names().contains(holder.name())
                    && holder.name().compareTo(search.name()) >= 0)
        .sorted(Comparator.comparing(RankedResource::name))
        .limit(search.limit())
        .toList();
  }

  @Override
  public String newest() {
    return "SELECT SUBSTRING_INDEX(SUBSTRING_INDEX(last_error, ' ', 1), ':', 1) AS reason,"
        + " received_at AS sent_at FROM inbox FORCE INDEX (inbox_dead)"
        + " WHERE domain = ? AND scope = ? AND dead_at IS NOT NULL ORDER BY dead_at DESC";
  }

  private String name(String domain, String scope) {
    return new InboxScope(domain, scope).resource().substring(collection().length() + 1);
  }
}
