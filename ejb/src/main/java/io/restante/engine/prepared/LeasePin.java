package io.restante.engine.prepared;

import io.restante.engine.resource.ResourceKind;
import java.time.Instant;

/**
 * Defines the pin, which holds a received message while its acknowledgement is prepared. A pin is a
 * lease that never expires. It has a new fence, which no token has. So only the finish or the abort
 * of its {@linkplain PreparedCommit prepared commit} can end it.
 */
public final class LeasePin {
  /** The end that the row of a pinned message has. */
  public static final Instant END = Instant.parse("9999-01-01T00:00:00Z");

  /** {@link #END} in SQL. */
  public static final String END_IN_SQL = "'9999-01-01'";

  private LeasePin() {}

  /**
   * Returns the SQL that is true if no prepared commit names a message of the resource {@code ?1}.
   */
  public static String isOrphan(ResourceKind kind, String sequence) {
    return "NOT EXISTS (SELECT 1 FROM prepared_part pp WHERE pp.kind = '%s' AND pp.resource_id = ?1 AND pp.pinned = %s)"
        .formatted(kind, sequence);
  }
}
