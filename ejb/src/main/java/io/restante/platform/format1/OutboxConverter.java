package io.restante.platform.format1;

import java.sql.SQLException;
import java.util.List;

/** Converts outbox events to format 2. Format 1 calls a webhook a wake. */
record OutboxConverter(BatchConverter batches) {

  /** A published call becomes pending and due, because its JMS queue is gone. */
  private static final String CALLS =
      """
      UPDATE outbox t SET event_type = 'WEBHOOK', lease_until = NULL,
          coalesce_key = REPLACE(coalesce_key, 'wake:', 'webhook:'),
          available_at = IF(state = 'PUBLISHED', created_at, available_at),
          state = IF(state = 'PUBLISHED', 'PENDING', state)
        WHERE %s AND event_type = 'WAKE'
      """;

  /** The kind of a reference names the JMS queue to which it is published. */
  private static final String REFERENCES =
      """
      UPDATE outbox t SET subject_type = 'webhook',
          detail = REPLACE(detail, '"kind":"wake"', '"kind":"webhook"')
        WHERE %s AND event_type = 'DEAD_LETTER' AND subject_type = 'wake'
      """;

  void convert() throws SQLException {
    batches.convert("outbox", List.of("id"), batches.statements(CALLS, REFERENCES));
  }
}
