package io.restante.access.audit;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Ids;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * A filter for the audit trail. A field that is null matches all entries. Texts match only if they
 * are equal, including case.
 *
 * @param action an action, or its start and {@code *}
 * @param from the earliest time
 * @param to the time before which the entries were recorded
 * @param messageId needs a resource, because it has no index of its own
 */
public record AuditQuery(
    String principal,
    String action,
    String domain,
    String resource,
    String outcome,
    Instant from,
    Instant to,
    String messageId) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:@+~-]{1,128}");
  private static final Pattern ACTION = Pattern.compile("[a-z.-]{1,64}\\*?");
  private static final Pattern RESOURCE = Pattern.compile("[A-Za-z0-9._:@+~/*-]{1,256}");
  private static final Pattern OUTCOME = Pattern.compile("[A-Z_]{1,64}");

  /**
   * @throws ValidationFailedException if a field has a form that no entry can have
   */
  public AuditQuery {
    require("principal", principal, NAME, "must be the id of a principal");
    require(
        "action", action, ACTION, "must be an action such as mailbox.delete, or its start and *");
    require("domain", domain, NAME, "must be the name of a domain");
    require("resource", resource, RESOURCE, "must be a resource such as mailboxes/bob");
    require("outcome", outcome, OUTCOME, "must be DONE or an error code such as FORBIDDEN");
    if (messageId != null) {
      Ids.require("messageId", messageId);
      if (resource == null) {
        throw new ValidationFailedException("resource", "is required if messageId is present");
      }
    }
    if (from != null && to != null && !from.isBefore(to)) {
      throw new ValidationFailedException("to", "must be later than from");
    }
  }

  private static void require(String field, String text, Pattern form, String rule) {
    if (text != null && !form.matcher(text).matches()) {
      throw new ValidationFailedException(field, rule);
    }
  }
}
