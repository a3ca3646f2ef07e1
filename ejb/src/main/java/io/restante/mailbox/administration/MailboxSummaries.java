package io.restante.mailbox.administration;

import io.restante.monitoring.gauge.GaugeDefinition;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.RollingScan;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TableReader;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps the sums of all mailboxes, by a {@link RollingScan}. The task of the gauges refreshes them.
 * The overview uses them for a domain that is too large to read for each request.
 */
@ApplicationScoped
class MailboxSummaries {
  static final List<GaugeDefinition> GAUGES =
      List.of(
          GaugeDefinition.sum("pending_envelopes", "Pending envelopes", "r.pending_count"),
          GaugeDefinition.sum("pending_bytes", "Bytes of the pending envelopes", "r.pending_bytes"),
          GaugeDefinition.sum(
              "quarantined_envelopes", "Envelopes in quarantine", "r.quarantined_count"),
          GaugeDefinition.quota("Used share of the fullest quota", MailboxLimits.FULL_PERCENT));

  private static final SqlStatement SLICE =
      new SqlStatement(
          """
          SELECT r.domain_id, COUNT(*), SUM(r.pending_count),
            GROUP_CONCAT(IF(r.pending_count > 0 AND %s IS NOT NULL OR r.webhook AND
              (SELECT w.failing_since FROM mailbox_webhook w WHERE w.mailbox_id = r.id) IS NOT NULL,
              r.id, NULL) LIMIT 100), %s
          FROM mailbox r FORCE INDEX (PRIMARY) WHERE r.id > ? AND r.id <= ? GROUP BY r.domain_id
          """
              .formatted(
                  MailboxLimits.NEAR_PERCENT,
                  GAUGES.stream()
                      .map(GaugeDefinition::totalSql)
                      .collect(Collectors.joining(", "))));

  private static final int MAX_CANDIDATES = 1_000;

  /** If the task has not run for this time, its timer is suspended or late. */
  private static final Duration MAX_TASK_DELAY = Duration.ofMinutes(2);

  @Inject private TableReader reader;
  @Inject private Ticker ticker;

  private final RollingScan<Slice> scan =
      new RollingScan<>(after -> reader.sliceEnd("mailbox", after), this::read);

  private volatile List<Slice> slices = List.of();

  /** Null before the first refresh. */
  private volatile Long refreshedAt;

  /**
   * The mailboxes of a domain, as they were last read.
   *
   * @param candidates ids of mailboxes that were nearly full, or whose webhook failed
   */
  record DomainSummary(long pending, List<Long> candidates) {}

  /**
   * The mailboxes of one domain in a slice.
   *
   * @param candidates ids with commas between them, or null
   */
  private record DomainPart(long domainId, long rows, long pending, String candidates) {}

  private record Slice(List<DomainPart> domains, double[] gauges) implements RollingScan.Summary {
    @Override
    public long rows() {
      return domains.stream().mapToLong(DomainPart::rows).sum();
    }
  }

  /**
   * Continues the scan. Returns the totals of {@link #GAUGES}, and then the number of mailboxes.
   */
  double[] refresh() {
    slices = scan.refresh();
    refreshedAt = ticker.nanos();
    double[] totals = Arrays.copyOf(totals(slices), GAUGES.size() + 1);
    totals[GAUGES.size()] = (double) count();
    return totals;
  }

  /** Returns the number of mailboxes, or 0 before the first refresh. */
  long count() {
    return slices.stream().mapToLong(Slice::rows).sum();
  }

  /** Returns nothing if the domain is small, or if the scan does not run. */
  Optional<DomainSummary> ofLargeDomain(long domainId) {
    List<DomainPart> parts =
        slices.stream()
            .flatMap(slice -> slice.domains().stream())
            .filter(part -> part.domainId() == domainId)
            .toList();
    if (parts.stream().mapToLong(DomainPart::rows).sum() < RollingScan.ROW_BUDGET || isStale()) {
      return Optional.empty();
    }
    return Optional.of(
        new DomainSummary(
            parts.stream().mapToLong(DomainPart::pending).sum(),
            parts.stream()
                .flatMap(part -> RollingScan.ids(part.candidates()))
                .limit(MAX_CANDIDATES)
                .toList()));
  }

  /** Returns the pending envelopes by domain id, or nothing if the scan does not run. */
  Optional<Map<Long, Long>> pendingByDomain() {
    return isStale()
        ? Optional.empty()
        : Optional.of(
            slices.stream()
                .flatMap(slice -> slice.domains().stream())
                .collect(Collectors.toMap(DomainPart::domainId, DomainPart::pending, Long::sum)));
  }

  private boolean isStale() {
    return refreshedAt == null || ticker.nanos() - refreshedAt > MAX_TASK_DELAY.toNanos();
  }

  private Slice read(long after, long last) {
    List<Slice> domains = reader.list(SLICE, MailboxSummaries::ofOneDomain, after, last);
    return new Slice(
        domains.stream().flatMap(one -> one.domains().stream()).toList(), totals(domains));
  }

  private static Slice ofOneDomain(ResultRow row) throws SQLException {
    DomainPart part = new DomainPart(row.number(), row.number(), row.number(), row.text());
    double[] gauges = new double[GAUGES.size()];
    for (int i = 0; i < gauges.length; i++) {
      gauges[i] = row.realOrNaN();
    }
    return new Slice(List.of(part), gauges);
  }

  private static double[] totals(List<Slice> parts) {
    double[] totals = new double[GAUGES.size()];
    for (Slice part : parts) {
      Arrays.setAll(totals, i -> GAUGES.get(i).combine(totals[i], part.gauges()[i]));
    }
    return totals;
  }
}
