package io.restante.mailbox.administration;

import io.restante.access.Capability;
import io.restante.database.Row;
import io.restante.mailbox.Acknowledgements;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.MailboxState;
import io.restante.mailbox.Retention;
import io.restante.resource.ListedKind;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The list of mailboxes: table {@code mailbox}, and {@code mailbox_webhook} for the webhook. */
public final class MailboxList implements ListedKind<ListedMailbox> {
  static final String FULL_PERCENT =
      "GREATEST(100 * r.pending_count DIV r.max_pending_count,"
          + " 100 * r.pending_bytes DIV r.max_pending_bytes)";

  @Override
  public String collection() {
    return "mailboxes";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.MAILBOX_MANAGE);
  }

  @Override
  public String tables() {
    return "mailbox r FORCE INDEX (mailbox_name)"
        + " LEFT JOIN mailbox_webhook w ON w.mailbox_id = r.id";
  }

  @Override
  public String columns() {
    return "r.retention, r.default_ttl_seconds, r.max_pending_count, r.max_pending_bytes,"
        + " r.max_envelope_bytes, r.acknowledgements, r.encrypted, r.pending_count,"
        + " r.pending_bytes, r.quarantined_count, r.created_at, "
        + FULL_PERCENT
        + ", w.mailbox_id, w.failing_since";
  }

  /** Returns a condition that is never true, because mailboxes cannot be paused. */
  @Override
  public String paused() {
    return "FALSE";
  }

  @Override
  public String inconsistent() {
    return "r.inconsistent_since IS NOT NULL";
  }

  @Override
  public Map<String, String> numbers() {
    return Map.of(
        "pendingCount", "r.pending_count",
        "fullPercent", FULL_PERCENT,
        "quarantinedCount", "r.quarantined_count");
  }

  @Override
  public ListedMailbox read(String domain, String name, Row row) throws SQLException {
    MailboxSettings settings =
        new MailboxSettings(
            Retention.valueOf(row.text()),
            row.numberOrNull(),
            row.number(),
            row.number(),
            row.integer(),
            Acknowledgements.valueOf(row.text()),
            row.flag());
    MailboxState state =
        new MailboxState(
            new MailboxAddress(domain, name),
            settings,
            row.number(),
            row.number(),
            row.number(),
            row.instant());
    return new ListedMailbox(state, row.number(), webhook(row.numberOrNull(), row.instant()));
  }

  private static ListedMailbox.Webhook webhook(Long present, Instant failingSince) {
    if (present == null) {
      return null;
    }
    return failingSince == null ? ListedMailbox.Webhook.OK : ListedMailbox.Webhook.FAILING;
  }
}
