package io.restante.monitoring.deadletter;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * A request for a page of dead-letter counts by reason.
 *
 * @param of a pattern of resources, as in a grant
 * @param reason null for all
 * @param since leaves out messages that were sent earlier; or null
 * @param cursor the cursor of the previous page, or null
 */
public record DeadLetterReasonQuery(
    String domain, String of, String reason, Instant since, int limit, String cursor) {
  private static final Pattern RESOURCES = Pattern.compile("[A-Za-z0-9._:@+~/%-]{1,512}\\*?");
  private static final int MAX_REASON_LENGTH = 2_048;

  /**
   * @throws ValidationFailedException if a component is malformed
   */
  public DeadLetterReasonQuery {
    Identifiers.require("domain", domain);
    if (!RESOURCES.matcher(of).matches()) {
      throw wrongPattern();
    }
    if (reason != null && (reason.isEmpty() || reason.length() > MAX_REASON_LENGTH)) {
      throw new ValidationFailedException(
          "reason", "must be 1 to " + MAX_REASON_LENGTH + " characters");
    }
  }

  static ValidationFailedException wrongPattern() {
    return new ValidationFailedException(
        "of",
        "must be a resource or a prefix, such as queues/orders, queues/*, topics/* or inbox/*");
  }

  /** Returns the name of the list for cursors. */
  String list() {
    return domain + "/dead-letters?of=" + of;
  }
}
