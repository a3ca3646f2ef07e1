package io.restante.queue.selection;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageHead;
import io.restante.engine.body.PageMemory;
import io.restante.engine.resource.MessageVolume;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ReadyMessageCursor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/**
 * Reads and decrypts the message heads that selectors evaluate. Takes no lock, and stays within the
 * memory for pages.
 */
@ApplicationScoped
class MessageHeadReader {
  /** The most messages of one step of a search. */
  static final int MAX_STEP_MESSAGES = 1_000;

  /** The most bytes of one step, unless its first message has more. */
  private static final MessageVolume STEP_LIMIT = new MessageVolume(MAX_STEP_MESSAGES, 4 << 20);

  @Inject private MessageStore messages;
  @Inject private MessageEncryption encryption;
  @Inject private PageMemory memory;

  /**
   * An unfinished message.
   *
   * @param head null if this node cannot decrypt the message
   */
  record MessageWithHead(QueueMessage message, MessageHead head) {}

  /**
   * The result of one step.
   *
   * @param read without the messages that were finished in the meantime
   * @param last the sequence up to which the step has read
   */
  record Step(List<MessageWithHead> read, long last) {}

  /**
   * Reads the first messages of a list.
   *
   * @param end the sequence up to which the list has all messages of interest
   */
  Step first(List<QueueMessage> ascending, long end) {
    List<QueueMessage> first = ReadyMessageCursor.firstOf(STEP_LIMIT, ascending);
    List<MessageWithHead> read =
        memory.read(first.stream().mapToLong(QueueMessage::bytes).sum(), () -> decrypt(first));
    return new Step(
        read, first.size() == ascending.size() ? end : first.get(first.size() - 1).sequence());
  }

  private List<MessageWithHead> decrypt(List<QueueMessage> wanted) {
    Map<MessageKey, EncryptedBody> bodies =
        messages.bodies(wanted.stream().map(QueueMessage::key).toList());
    return wanted.stream()
        .filter(message -> bodies.containsKey(message.key()))
        .map(
            message ->
                new MessageWithHead(
                    message, encryption.head(message, bodies.get(message.key())).orElse(null)))
        .toList();
  }
}
