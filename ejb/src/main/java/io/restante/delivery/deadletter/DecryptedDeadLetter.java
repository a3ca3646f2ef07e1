package io.restante.delivery.deadletter;

import io.restante.engine.body.MessageBody;
import io.restante.engine.deadletter.DeadLetterRouting;
import io.restante.identifier.Headers;
import io.restante.queue.MessageOrigin;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Subqueue;
import io.restante.queue.deadletter.DeadLetterCopies;
import io.restante.topic.GroupAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * A dead letter with its decrypted content. Builds the copy for the target of its route.
 *
 * @param id the id before its first move
 * @param key its ordering key, or null
 * @param moves how often routes have moved it
 */
record DecryptedDeadLetter(
    String id,
    MessageBody content,
    String key,
    Subqueue subqueue,
    int hops,
    int moves,
    Cause cause) {

  /**
   * Why a message or an event was parked. Each component may be null.
   *
   * @param detail the free text of the nack
   * @param expiredAt when its expiry has parked it
   */
  record Cause(String reason, String detail, Instant expiredAt) {}

  /** Returns the message for the target. */
  OutgoingMessage copy(DeadLetterRouting.Source from, QueueAddress to) {
    // Only the first move is a hop, so that retries do not use up the hops of forwards.
    int allHops = moves == 0 ? Math.min(hops + 1, MessageOrigin.MAX_HOPS) : hops;
    MessageOrigin origin = new MessageOrigin(DeadLetterCopies.newId(moves + 1), allHops);
    return DeadLetterCopies.message(to, origin, content, headers(from))
        .orderingKey(key)
        .subqueue(subqueue)
        .build();
  }

  private Map<String, Object> headers(DeadLetterRouting.Source from) {
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put(DeadLetterCopies.SOURCE, from.address().resource());
    headers.put(DeadLetterCopies.REASON, Objects.requireNonNullElse(cause.reason(), "FAILED"));
    headers.put(DeadLetterCopies.SOURCE_ID, id);
    headers.put(DeadLetterCopies.ORDERING_KEY, key);
    // The detail may quote protected parts.
    boolean showsDetail =
        from.protection().isEmpty() && Headers.isValid(DeadLetterCopies.DETAIL, cause.detail());
    headers.put(DeadLetterCopies.DETAIL, showsDetail ? cause.detail() : null);
    // These are the names that the Artemis in WildFly has.
    if (from.address() instanceof GroupAddress group) {
      headers.put(DeadLetterCopies.ARTEMIS_ADDRESS, "jms.topic." + group.topic().topic());
      headers.put(DeadLetterCopies.ARTEMIS_QUEUE, group.group());
    } else {
      String queue = "jms.queue." + ((QueueAddress) from.address()).queue();
      headers.put(DeadLetterCopies.ARTEMIS_ADDRESS, queue);
      headers.put(DeadLetterCopies.ARTEMIS_QUEUE, queue);
    }
    headers.put(
        DeadLetterCopies.ARTEMIS_EXPIRY,
        cause.expiredAt() == null ? null : cause.expiredAt().toEpochMilli());
    return headers;
  }
}
