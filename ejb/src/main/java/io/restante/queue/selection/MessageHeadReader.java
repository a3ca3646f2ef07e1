package io.restante.queue.selection;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageHead;
import io.restante.engine.body.PageMemory;
import io.restante.engine.resource.MessageVolume;
import io.restante.platform.list.ListChunks;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageSummary;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ReadyMessageCursor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Reads and decrypts the message heads that selectors evaluate. Takes no lock, and stays within the
 * memory for pages.
 */
@ApplicationScoped
class MessageHeadReader {
  /** The most messages of one step of a search. */
  static final int MAX_STEP_MESSAGES = 1_000;

  /** The most bytes of one step, unless its first message has more. */
  static final MessageVolume STEP_LIMIT = new MessageVolume(MAX_STEP_MESSAGES, 4 << 20);

  @Inject private MessageStore messages;
  @Inject private MessageListStore lists;
  @Inject private MessageEncryption encryption;
  @Inject private PageMemory memory;

  /**
   * An unfinished message.
   *
   * @param head null if this node cannot decrypt the message
   */
  record MessageWithHead(MessageSummary message, MessageHead head) {}

  /**
   * The result of one step.
   *
   * @param read without the messages that were finished in the meantime
   * @param last the sequence up to which the step has read
   */
  record Step(List<MessageWithHead> read, long last) {
    MessageVolume volume() {
      return new MessageVolume(
          read.size(), read.stream().mapToLong(each -> each.message().bytes()).sum());
    }
  }

  /** Reads the first unfinished messages of a range of sequences. */
  Step next(MessageKey after, long last, MessageVolume limit) {
    List<MessageSummary> found = lists.summaries(after, last, (int) limit.messages());
    if (found.isEmpty()) {
      return new Step(List.of(), last);
    }
    List<MessageSummary> first =
        ListChunks.firstWithin(found, MessageSummary::bytes, limit.bytes());
    long end = first.getLast().sequence();
    boolean isComplete = first.size() == found.size() && found.size() < limit.messages();
    // Only unfinished messages have a body, so the range has no other bodies.
    return new Step(
        decrypt(first, () -> messages.bodiesFrom(first.getFirst().key(), end)),
        isComplete ? last : end);
  }

  /**
   * Reads the first messages of a list.
   *
   * @param end the sequence up to which the list has all messages of interest
   */
  Step first(List<QueueMessage> ascending, long end) {
    List<MessageSummary> first =
        ReadyMessageCursor.firstOf(STEP_LIMIT, ascending).stream().map(MessageSummary::of).toList();
    return new Step(
        decrypt(first, () -> messages.bodies(first.stream().map(MessageSummary::key).toList())),
        first.size() == ascending.size() ? end : first.getLast().sequence());
  }

  private List<MessageWithHead> decrypt(
      List<MessageSummary> wanted, Supplier<Map<MessageKey, EncryptedBody>> reader) {
    return memory.read(
        wanted.stream().mapToLong(MessageSummary::bytes).sum(),
        () -> {
          Map<MessageKey, EncryptedBody> bodies = reader.get();
          return wanted.stream()
              .filter(message -> bodies.containsKey(message.key()))
              .map(
                  message ->
                      new MessageWithHead(
                          message,
                          encryption.head(message, bodies.get(message.key())).orElse(null)))
              .toList();
        });
  }
}
