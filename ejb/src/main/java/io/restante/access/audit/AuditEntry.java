package io.restante.access.audit;

import io.restante.identifier.Address;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.logging.MDC;

/**
 * An entry of the audit trail: who did what to which resource, and the outcome. It contains
 * identifiers, but never a body, a token or the name of a person.
 *
 * @param detail more about the outcome, such as numbers, or null; at most 512 ASCII characters
 * @param messageId the message of a queue that the action concerns, or null
 * @param changes one line for each setting or grant that the action has changed
 */
public record AuditEntry(
    String principalId,
    String action,
    String domain,
    String resource,
    String outcome,
    String requestId,
    String detail,
    String messageId,
    List<String> changes) {
  public static final String DONE = "DONE";

  private static final int MAX_RESOURCE = 256;

  /** The key of the request id in the logging context of a request's thread. */
  public static final String REQUEST_ID = "requestId";

  /**
   * Returns an entry with the outcome DONE. It has the id of the request on this thread, if there
   * is one.
   *
   * @param principalId null for Restante itself, or if the caller is unknown
   * @param action a feature and a verb, for instance {@code mailbox.delete}
   */
  public static AuditEntry of(String principalId, String action) {
    return new AuditEntry(
        principalId, action, null, null, DONE, (String) MDC.get(REQUEST_ID), null, null, List.of());
  }

  public AuditEntry in(String aDomain) {
    return new AuditEntry(
        principalId, action, aDomain, resource, outcome, requestId, detail, messageId, changes);
  }

  /**
   * Sets the resource. It is cut if it is longer than the column. This may happen to the name of an
   * inbox scope, whose special characters are encoded.
   */
  public AuditEntry on(Address address) {
    return in(address.domain()).on(address.resource());
  }

  public AuditEntry on(String aResource) {
    String kept =
        aResource != null && aResource.length() > MAX_RESOURCE
            ? aResource.substring(0, MAX_RESOURCE)
            : aResource;
    return new AuditEntry(
        principalId, action, domain, kept, outcome, requestId, detail, messageId, changes);
  }

  public AuditEntry during(String aRequestId) {
    return new AuditEntry(
        principalId, action, domain, resource, outcome, aRequestId, detail, messageId, changes);
  }

  public AuditEntry withOutcome(String anOutcome) {
    return new AuditEntry(
        principalId, action, domain, resource, anOutcome, requestId, detail, messageId, changes);
  }

  public AuditEntry withDetail(String aDetail) {
    return new AuditEntry(
        principalId, action, domain, resource, outcome, requestId, aDetail, messageId, changes);
  }

  public AuditEntry about(String aMessageId) {
    return new AuditEntry(
        principalId, action, domain, resource, outcome, requestId, detail, aMessageId, changes);
  }

  public AuditEntry withChanges(List<String> more) {
    return new AuditEntry(
        principalId,
        action,
        domain,
        resource,
        outcome,
        requestId,
        detail,
        messageId,
        Stream.concat(changes.stream(), more.stream()).toList());
  }

  /** Adds the settings that differ. The two records have one type, and no secret. */
  public <T extends Record> AuditEntry withChanges(T before, T after) {
    return withChange("", before, after);
  }

  /** Adds one setting if it differs. Each value may be null or a record. */
  public AuditEntry withChange(String setting, Object before, Object after) {
    return withChanges(SettingsDiff.between(setting, before, after));
  }
}
