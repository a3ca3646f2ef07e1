package io.restante.queue.deadletter;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.engine.body.AmqpBodies;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.MessageBody;
import io.restante.identifier.Ids;
import io.restante.queue.MessageOrigin;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.QueueMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds and reads the ids and headers of the copies that routes send to dead-letter queues and
 * expiry queues. The id counts the moves, as in {@code 3x-moved-<uuid>}. A forward or a redrive to
 * another queue keeps the id, or its end, and so the count.
 */
public final class DeadLetterCopies {
  public static final String SOURCE = "restanteSource";
  public static final String SOURCE_ID = "restanteSourceId";
  public static final String REASON = "restanteReason";
  public static final String DETAIL = "restanteDetail";
  public static final String ORDERING_KEY = "restanteOrderingKey";
  public static final String ARTEMIS_ADDRESS = "_AMQ_ORIG_ADDRESS";
  public static final String ARTEMIS_QUEUE = "_AMQ_ORIG_QUEUE";
  public static final String ARTEMIS_EXPIRY = "_AMQ_ACTUAL_EXPIRY";

  /** A regular expression for the end of the id of a copy. */
  public static final String ID_END = "moved-[0-9a-f-]{36}$";

  private static final Pattern ID = Pattern.compile("(?:([1-9][0-9]{0,3})x-)?" + ID_END);
  private static final String RETURNED_PREFIX = "returned-";

  private DeadLetterCopies() {}

  /** Returns how often routes have moved a message. */
  public static int moves(QueueMessage message) {
    Matcher id = ID.matcher(message.messageId());
    if (message.hops() == 0 || !id.find()) {
      return 0;
    }
    return id.group(1) == null ? 1 : Integer.parseInt(id.group(1));
  }

  /** Returns the number of moves after which a message stays in a queue. */
  public static int maxMoves(QueuePolicy policy) {
    return Objects.requireNonNullElse(policy.maxMoves(), 1);
  }

  public static String newId(int moves) {
    return (moves == 1 ? "" : moves + "x-") + "moved-" + UuidCreator.getTimeOrderedEpochFast();
  }

  /** Returns the id that a message had before its first move. */
  public static String firstId(QueueMessage message, MessageBody content) {
    boolean hasMoved = moves(message) > 0 || message.messageId().startsWith(RETURNED_PREFIX);
    String first = hasMoved ? header(content, SOURCE_ID) : null;
    return Ids.isValid(first) ? first : message.messageId();
  }

  /** Returns the ordering key or null. In a queue without order, only a header of a copy has it. */
  public static String orderingKey(QueueMessage message, MessageBody content) {
    String first = moves(message) > 0 ? header(content, ORDERING_KEY) : null;
    return Ids.isValid(first) ? first : message.orderingKey();
  }

  /** Returns a header or null, also if it is beyond the 32 that a send may have. */
  public static String header(MessageBody content, String name) {
    Map<?, ?> all =
        content.amqp() == null
            ? content.headers()
            : AmqpMessage.readUpToBody(content.amqp()).applicationProperties();
    return Objects.toString(all.get(name), null);
  }

  /** Returns a message with other headers and without an expiry. A null removes its header. */
  public static OutgoingMessage.Builder message(
      QueueAddress to, MessageOrigin origin, MessageBody content, Map<String, Object> headers) {
    MessageBody body = AmqpBodies.moved(content, origin.id(), headers);
    return OutgoingMessage.builder(to, origin.id(), body.payload())
        .headers(body.headers())
        .contentType(body.contentType())
        .amqp(body.amqp())
        .origin(origin);
  }

  /** Returns the message for the source of a copy. It is no copy, so routes move it again. */
  public static OutgoingMessage.Builder returned(
      QueueMessage copy, MessageBody content, QueueAddress source) {
    Map<String, Object> removed = new HashMap<>();
    List.of(SOURCE, REASON, DETAIL, ORDERING_KEY, ARTEMIS_ADDRESS, ARTEMIS_QUEUE, ARTEMIS_EXPIRY)
        .forEach(name -> removed.put(name, null));
    // The source still has the first id, as that of a cancelled message.
    MessageOrigin origin =
        new MessageOrigin(RETURNED_PREFIX + UuidCreator.getTimeOrderedEpochFast(), copy.hops() - 1);
    return message(source, origin, content, removed)
        .orderingKey(orderingKey(copy, content))
        .subqueue(copy.subqueue());
  }
}
