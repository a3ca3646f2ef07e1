package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.resource.ListedKind;
import io.restante.mailbox.Acknowledgements;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.MailboxState;
import io.restante.mailbox.Retention;
import io.restante.mailbox.service.ReceiverActivity;
import io.restante.mailbox.store.MailboxStore;
import io.restante.monitoring.gauge.GaugedKind;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.DomainTotal;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.monitoring.sample.ChartSeries;
import io.restante.monitoring.sample.SampledKind;
import io.restante.platform.database.ResultRow;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * Supplies the SQL by which the resource list, the charts, the gauges and the overview read
 * mailboxes.
 */
@ApplicationScoped
public class MailboxDescription
    implements ListedKind<ListedMailbox>, SampledKind<MailboxAddress>, OverviewPart {
  static final int SAMPLE_CODE = 3;
  private static final String PENDING = "r.pending_count";
  private static final String QUARANTINED = "r.quarantined_count";

  private static final String FULL_PERCENT = MailboxLimits.FULL_PERCENT;
  private static final String COUNTERS =
      """
      SELECT m.id, m.next_sequence - 1 - m.retired_sequence AS sent, 0 AS leased, NULL AS finished,
          0 AS parked, m.pending_count AS stored, 0 AS dead, NULL AS oldest_seconds,
          m.expired_count AS expired
        FROM mailbox m FORCE INDEX (PRIMARY)
      """;

  private static final String WEBHOOK = " LEFT JOIN mailbox_webhook w ON w.mailbox_id = r.id";

  private static final AttentionCondition INCONSISTENT =
      AttentionCondition.since(AttentionReason.INCONSISTENT, "r.inconsistent_since");
  private static final AttentionCondition FAILING =
      AttentionCondition.failing("webhook", "w.failing_since", "w.last_error", "NULL");
  private static final AttentionCondition NEARLY_FULL =
      AttentionCondition.of(AttentionReason.NEARLY_FULL, MailboxLimits.IS_NEAR)
          .withCount(MailboxLimits.NEAR_PERCENT)
          .withCode(MailboxLimits.NEAR_LIMIT);

  @Inject private MailboxSummaries summaries;
  @Inject private MailboxStore mailboxes;
  @Inject private ReceiverActivity receivers;

  @Override
  public String collection() {
    return "mailboxes";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.MAILBOX_MANAGE, Capability.MAILBOX_INSPECT);
  }

  @Override
  public String tables() {
    return "mailbox r FORCE INDEX (mailbox_name)"
        + WEBHOOK
        + " LEFT JOIN mailbox_receiver v ON v.mailbox_id = r.id"
        + " LEFT JOIN device ON device.mailbox_id = r.id"
        + " LEFT JOIN principal ON principal.id = device.principal";
  }

  @Override
  public String columns() {
    return "r.retention, r.default_ttl_seconds, r.max_pending_count, r.max_pending_bytes,"
        + " r.max_envelope_bytes, r.acknowledgements, r.encrypted,"
        + " r.max_pending_count_per_sender, r.max_pending_bytes_per_sender, r.pending_count,"
        + " r.pending_bytes, r.quarantined_count, r.created_at, r.expired_count, r.id, v.seen_at, "
        + FULL_PERCENT
        + ", w.mailbox_id, w.failing_since, "
        + MailboxLimits.NEAR_LIMIT
        + ", device.mailbox_id IS NOT NULL, principal.erasing_since";
  }

  @Override
  public String inconsistentSince() {
    return "r.inconsistent_since";
  }

  @Override
  public Map<String, String> numbers() {
    return Map.of(
        "pendingCount", PENDING,
        "fullPercent", FULL_PERCENT,
        "quarantinedCount", QUARANTINED);
  }

  @Override
  public ListedMailbox read(String domain, String name, ResultRow row) throws SQLException {
    MailboxSettings settings =
        new MailboxSettings(
            Retention.valueOf(row.text()),
            row.numberOrNull(),
            row.number(),
            row.number(),
            row.integer(),
            Acknowledgements.valueOf(row.text()),
            row.flag(),
            row.numberOrNull(),
            row.numberOrNull());
    MailboxState state =
        new MailboxState(
            new MailboxAddress(domain, name),
            settings,
            row.number(),
            row.number(),
            row.number(),
            row.instant(),
            row.number(),
            receivers.lastSeen(row.number(), row.instant()));
    return new ListedMailbox(
        state,
        row.number(),
        webhook(row.numberOrNull(), row.instant()),
        row.text(),
        row.flag(),
        row.instant());
  }

  private static ListedMailbox.Webhook webhook(Long present, Instant failingSince) {
    if (present == null) {
      return null;
    }
    return failingSince == null ? ListedMailbox.Webhook.OK : ListedMailbox.Webhook.FAILING;
  }

  @Override
  public Source source() {
    return new Source(
        SAMPLE_CODE,
        "mailbox",
        COUNTERS,
        EnumSet.of(
            ChartSeries.SENT, ChartSeries.FINISHED, ChartSeries.EXPIRED, ChartSeries.STORED));
  }

  @Override
  public long sizeForBudget() {
    return summaries.count();
  }

  @Override
  public long requireId(Caller caller, MailboxAddress address) {
    return mailboxes.requireId(address);
  }

  /** The gauges are only totals, because the names of mailboxes can be personal. */
  @Produces
  GaugedKind gauges() {
    return new GaugedKind.Unnamed("mailboxes", MailboxSummaries.GAUGES, summaries::refresh);
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    summaries
        .ofLargeDomain(overview.domainId())
        .filter(summary -> overview.mayReadAll(this))
        .ifPresentOrElse(
            summary -> addSummary(overview, summary),
            () ->
                overview
                    .rows(this)
                    .sum(Map.of(DomainTotal.PENDING_ENVELOPES, PENDING))
                    .check(INCONSISTENT, FAILING, NEARLY_FULL));
  }

  /** Reads the candidates again, so that a problem which has ended is not shown. */
  private void addSummary(OverviewBuilder overview, MailboxSummaries.DomainSummary summary) {
    overview.add(DomainTotal.PENDING_ENVELOPES, summary.pending());
    overview
        .rows(this, "mailbox r FORCE INDEX (mailbox_inconsistent_since)")
        .where(INCONSISTENT.holds())
        .check(INCONSISTENT);
    overview
        .rows(
            this, summary.candidates(), "mailbox r FORCE INDEX (PRIMARY) ON r.id = k.id" + WEBHOOK)
        .check(FAILING, NEARLY_FULL);
  }
}
