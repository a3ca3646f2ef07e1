package io.restante.queue.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.queue.QueueAddress;
import io.restante.queue.message.MessageVersion;
import io.restante.queue.message.QueueMessage;
import java.time.Instant;

/**
 * The request of an administrator to change one message.
 *
 * @param expected the version that the caller has seen
 * @param notBefore only for a redrive. Null for at once
 */
public record MessageChange(
    QueueAddress queue,
    String messageId,
    Action action,
    MessageVersion expected,
    Instant notBefore) {

  /** The changes, each with its grant and its name in the audit. */
  public enum Action {
    REDRIVE(Capability.DEADLETTER_REDRIVE, "message.redrive"),
    CANCEL(Capability.QUEUE_CANCEL, "message.cancel"),
    PARK(Capability.DEADLETTER_REDRIVE, "message.park");

    private final Capability capability;
    private final String audited;

    Action(Capability capability, String audited) {
      this.capability = capability;
      this.audited = audited;
    }

    public Capability capability() {
      return capability;
    }
  }

  QueueMessage applyTo(LockedQueue locked, QueueMessage message) {
    return switch (action) {
      case REDRIVE -> locked.actions().redrive(message, expected, notBefore);
      case CANCEL -> locked.actions().cancel(message, expected);
      case PARK -> locked.actions().park(message, expected);
    };
  }

  /** Returns the audit record. It must be made on the thread of the request, which has its id. */
  public AuditEntry audit(Caller caller) {
    return AuditEntry.of(caller.principalId(), action.audited).on(queue).about(messageId);
  }

  public static String describe(QueueMessage changed) {
    return "message " + changed.messageId() + ", version " + changed.version().stateVersion();
  }
}
