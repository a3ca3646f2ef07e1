package io.restante.queue.selection;

import io.restante.access.Protection;
import io.restante.engine.body.MessageHead;
import io.restante.engine.selector.JmsIds;
import io.restante.engine.selector.MessageFields;
import io.restante.engine.selector.Selector;
import io.restante.identifier.Ids;
import io.restante.queue.message.MessageSummary;
import java.util.Optional;

/**
 * A selector for the messages of a queue, as one caller sees them.
 *
 * @param hidden the protected parts that the caller does not get
 */
record QueueSelector(Selector selector, Protection hidden) {

  /** Returns the values of a message for a selector. */
  static MessageFields fields(MessageSummary message, MessageHead head, Protection hidden) {
    return new MessageFields(
        head,
        new MessageFields.RowFields(
            message.messageId(),
            message.enqueuedAt(),
            message.expiresAt(),
            null,
            message.orderingKey(),
            message.subqueue().priority(),
            message.subqueue().fairnessKey()),
        hidden);
  }

  /** A message that cannot be decrypted is selected, so that its receive reports or parks it. */
  boolean selects(MessageHeadReader.MessageWithHead read) {
    return read.head() == null || selector.matches(fields(read.message(), read.head(), hidden));
  }

  /** Returns the id that the queue usually has for the only message that can match. */
  Optional<String> messageId() {
    return selector.requiredText(MessageFields.MESSAGE_ID).map(JmsIds::stored).filter(Ids::isValid);
  }

  /** Returns the correlation id of all matches. Not if it is hidden: the time would reveal it. */
  Optional<String> correlationId() {
    return selector
        .requiredText(MessageFields.CORRELATION_ID)
        .filter(id -> !hidden.hasHeader(MessageHead.CORRELATION_ID));
  }
}
