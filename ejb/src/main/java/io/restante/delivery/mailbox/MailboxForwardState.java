package io.restante.delivery.mailbox;

import io.restante.platform.backoff.Failing;
import io.restante.platform.database.ResultRow;
import io.restante.platform.precondition.SettingsTag;
import io.restante.platform.precondition.TaggedSettings;
import java.sql.SQLException;
import java.time.Instant;

/**
 * The forward of a mailbox as its operator sees it.
 *
 * @param waitingEnvelopes the pending envelopes of the mailbox
 * @param lastAcceptedAt when the queue last accepted a message, exact to 10 seconds; or null
 * @param failing null unless an envelope cannot be forwarded
 */
public record MailboxForwardState(
    String mailbox,
    String queue,
    boolean deviceNames,
    String runsAs,
    Instant createdAt,
    long waitingEnvelopes,
    Instant lastAcceptedAt,
    Failing failing,
    String etag)
    implements TaggedSettings {
  /** The columns of the mailbox {@code r} and its forward {@code f}. */
  static final String COLUMNS =
      "f.queue, f.device_names, f.runs_as, f.created_at, r.pending_count, f.accepted_at,"
          + " f.last_error, f.failing_since";

  static MailboxForwardState read(String mailbox, ResultRow row) throws SQLException {
    String queue = row.text();
    boolean deviceNames = row.flag();
    String runsAs = row.text();
    Instant createdAt = row.instant();
    return new MailboxForwardState(
        mailbox,
        queue,
        deviceNames,
        runsAs,
        createdAt,
        row.number(),
        row.instant(),
        Failing.of(row.text(), row.instant(), null),
        SettingsTag.hash(createdAt, queue, deviceNames, runsAs));
  }

  MailboxForwardSettings settings() {
    return new MailboxForwardSettings(queue, deviceNames);
  }
}
