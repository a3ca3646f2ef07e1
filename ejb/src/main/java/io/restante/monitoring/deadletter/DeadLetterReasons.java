package io.restante.monitoring.deadletter;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.access.service.GrantedPatterns;
import io.restante.engine.resource.CursorCodec;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.NameRange;
import io.restante.engine.resource.NameRanges;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Counts dead letters by reason. Reads committed rows without locks: at most 10,000 of a resource,
 * and no further resource after 50,000.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class DeadLetterReasons {
  private static final int MAX_ROWS_PER_RESOURCE = 10_000;
  private static final int MAX_ROWS_PER_PAGE = 50_000;
  private static final int MAX_RESOURCES_PER_PAGE = 100;

  private static final String COUNT =
      """
      SELECT d.reason, COUNT(*), COUNT(d.sent_at) AS counted, MIN(d.sent_at), MAX(d.sent_at),
          MAX(d.last_seen)
        FROM (SELECT n.reason, IF(n.sent_at >= ?, n.sent_at, NULL) AS sent_at, %s AS last_seen
          FROM (%s LIMIT %d) n) d
        GROUP BY d.reason ORDER BY counted DESC, d.reason
      """;

  @PersistenceContext private EntityManager entities;
  @Inject @Any private Instance<DeadLetterSource> sources;
  @Inject private AccessControl access;
  @Inject private DomainService domains;
  @Inject private CursorCodec cursors;

  /**
   * A page of counts.
   *
   * @param nextCursor null if there is no further page
   */
  public record Page(List<ReasonCount> counts, String nextCursor) {}

  /** The start of a page: a resource, and how many of its reasons earlier pages had. */
  private record Position(long rank, int skipped, String name) {
    static final Position FIRST = new Position(Long.MAX_VALUE, 0, "");

    static Position parse(String text) {
      String[] parts = text.split(" ", 3);
      return new Position(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts[2]);
    }

    String text() {
      return rank + " " + skipped + " " + name;
    }
  }

  /** The counts of a resource, and how many rows were read for them. */
  private record ResourceCounts(List<ReasonCount> reasons, long read) {}

  /** A row of {@link #COUNT}. */
  private record Reason(
      String text, long read, long count, Instant first, Instant last, Instant lastSeen) {}

  /**
   * Returns a page. Resources with the most dead letters come first, and in each the most frequent
   * reason.
   *
   * @throws io.restante.error.NotFoundException if there is no such domain, or the caller has no
   *     grant in it
   */
  public Page page(Caller caller, DeadLetterReasonQuery query) {
    DeadLetterSource source =
        sources.stream()
            .filter(each -> query.of().startsWith(each.collection() + "/"))
            .findFirst()
            .orElseThrow(DeadLetterReasonQuery::wrongPattern);
    GrantedPatterns granted =
        access.patterns(caller, List.of(source.reader()), query.domain(), source.collection());
    Position start =
        query.cursor() == null
            ? Position.FIRST
            : Position.parse(cursors.decryptText(query.list(), query.cursor()));
    DeadLetterResourceQuery search =
        new DeadLetterResourceQuery(
            query.domain(),
            domains.requireId(query.domain()),
            NameRanges.of(granted, source.collection(), NameRange.of(query.of())),
            start.rank(),
            start.name(),
            MAX_RESOURCES_PER_PAGE + 1);
    return page(source, source.resources(search), start, query);
  }

  private Page page(
      DeadLetterSource source,
      List<DeadLetterSource.RankedResource> holders,
      Position start,
      DeadLetterReasonQuery query) {
    List<ReasonCount> counts = new ArrayList<>();
    long read = 0;
    for (int i = 0; i < holders.size(); i++) {
      DeadLetterSource.RankedResource holder = holders.get(i);
      if (i == MAX_RESOURCES_PER_PAGE
          || read >= MAX_ROWS_PER_PAGE
          || counts.size() == query.limit()) {
        return endingBefore(holder, 0, counts, query);
      }
      ResourceCounts counted = count(source, holder, query);
      read += counted.read();
      int next = holder.name().equals(start.name()) ? start.skipped() : 0;
      for (; next < counted.reasons().size(); next++) {
        if (counts.size() == query.limit()) {
          return endingBefore(holder, next, counts, query);
        }
        counts.add(counted.reasons().get(next));
      }
    }
    return new Page(counts, null);
  }

  private Page endingBefore(
      DeadLetterSource.RankedResource holder,
      int reason,
      List<ReasonCount> counts,
      DeadLetterReasonQuery query) {
    Position next = new Position(holder.rank(), reason, holder.name());
    return new Page(counts, cursors.encryptText(query.list(), next.text()));
  }

  private boolean hasMoreRows(DeadLetterSource source, DeadLetterSource.RankedResource holder) {
    return !new SqlStatement(source.newest() + " LIMIT 1 OFFSET " + MAX_ROWS_PER_RESOURCE)
        .list(entities, row -> true, holder.key().toArray())
        .isEmpty();
  }

  private ResourceCounts count(
      DeadLetterSource source,
      DeadLetterSource.RankedResource holder,
      DeadLetterReasonQuery query) {
    Instant since = Objects.requireNonNullElse(query.since(), Instant.EPOCH);
    Optional<DeadLetterSource.PendingSearch> pending = source.pending(holder);
    String rows = source.newest();
    List<Object> parameters = new ArrayList<>(List.of(since));
    parameters.addAll(holder.key());
    if (pending.isPresent()) {
      rows =
          "(%1$s LIMIT %3$d) UNION ALL (%2$s LIMIT %3$d)"
              .formatted(rows, pending.get().statement(), MAX_ROWS_PER_RESOURCE);
      parameters.addAll(holder.key());
    }
    List<Reason> reasons =
        new SqlStatement(COUNT.formatted(source.lastSeen(), rows, MAX_ROWS_PER_RESOURCE))
            .list(
                entities,
                row ->
                    new Reason(
                        row.text(),
                        row.number(),
                        row.number(),
                        row.instant(),
                        row.instant(),
                        row.instant()),
                parameters.toArray());
    long read = reasons.stream().mapToLong(Reason::read).sum();
    boolean partial =
        pending.isPresent()
            ? read < holder.rank()
            : read == MAX_ROWS_PER_RESOURCE && hasMoreRows(source, holder);
    String resource = source.collection() + "/" + holder.name();
    return new ResourceCounts(
        reasons.stream()
            .filter(each -> each.count() > 0)
            .filter(each -> query.reason() == null || query.reason().equals(each.text()))
            .map(
                each ->
                    new ReasonCount(
                        resource,
                        each.text(),
                        each.count(),
                        each.first(),
                        each.last(),
                        each.lastSeen(),
                        partial))
            .toList(),
        read + pending.map(DeadLetterSource.PendingSearch::rows).orElse(0L));
  }
}
