package io.restante.queue.administration;

import io.restante.access.Caller;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.engine.body.ContentRedactor;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.PageMemory;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.administration.MessageAdministration.Content;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.MessageStore.Deliverable;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Shows the content of messages to a caller that has {@code queue:read}. It leaves out the
 * protected parts that the caller must not get.
 *
 * <p>It takes no lock. Each shown message gets an audit record, and one transaction commits these
 * records before a method returns. So a crash can leave a record without a read, but no read
 * without a record.
 */
@ApplicationScoped
class MessageContentReader {
  private MessageStore messages;
  private MessageEncryption encryption;
  private ProtectedContent protectedContent;
  private PageMemory memory;
  private AuditTrail audit;

  /** For the container. */
  MessageContentReader() {}

  @Inject
  MessageContentReader(
      MessageStore messages,
      MessageEncryption encryption,
      ProtectedContent protectedContent,
      PageMemory memory,
      AuditTrail audit) {
    this.messages = messages;
    this.encryption = encryption;
    this.protectedContent = protectedContent;
    this.memory = memory;
    this.audit = audit;
  }

  /**
   * Returns the content of a message whose body was read.
   *
   * @throws RestanteException NOT_FOUND if the message is finished; STORAGE_DAMAGED
   */
  Content show(Caller caller, QueueEntry queue, Deliverable stored) {
    Protection hidden = protectedContent.hiddenFrom(caller, queue.address(), queue.protection());
    Content content = content(stored, hidden);
    audit.recordAlone(auditEntry(caller, queue, stored.message(), hidden));
    return content;
  }

  /** Reads bodies with one statement. Returns for each message its content or its refusal. */
  List<RequestDecision<Content>> read(Caller caller, QueueEntry queue, List<QueueMessage> page) {
    Protection hidden = protectedContent.hiddenFrom(caller, queue.address(), queue.protection());
    List<RequestDecision<Content>> contents =
        memory.read(
            page.stream().mapToLong(QueueMessage::bytes).sum(),
            () -> {
              Map<MessageKey, Deliverable> stored = messages.currentWithBodies(page);
              return page.stream()
                  .map(
                      each -> RequestDecision.ofRead(() -> content(stored.get(each.key()), hidden)))
                  .toList();
            });
    List<AuditEntry> reads = new ArrayList<>();
    for (int i = 0; i < page.size(); i++) {
      if (contents.get(i).refusal() == null) {
        reads.add(auditEntry(caller, queue, page.get(i), hidden));
      }
    }
    if (!reads.isEmpty()) {
      audit.recordAllAlone(reads);
    }
    return contents;
  }

  private Content content(Deliverable stored, Protection hidden) {
    if (stored == null || stored.message().isMarked() || stored.message().state().isTerminal()) {
      throw new RestanteException(
          ErrorCode.NOT_FOUND, "The message is finished, so its content is deleted.");
    }
    MessageBody body = encryption.require(stored.message(), stored.body());
    return hidden.isEmpty()
        ? new Content(body, null)
        : new Content(ContentRedactor.apply(hidden, body), hidden);
  }

  private static AuditEntry auditEntry(
      Caller caller, QueueEntry queue, QueueMessage message, Protection hidden) {
    return AuditEntry.of(caller.principalId(), "message.read")
        .on(queue.address())
        .about(message.messageId())
        .withDetail("message " + message.messageId() + (hidden.isEmpty() ? "" : ", redacted"));
  }
}
