package io.restante.scheduling.due;

import io.restante.access.Caller;
import io.restante.due.SendItem;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Headers;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Builds the queue message, mailbox message (envelope) or topic event that a schedule or saga
 * sends. Combines the configured {@link SendItem} with the values of one send.
 *
 * @param name the name of the schedule or saga
 * @param id the id of the message, envelope or event
 * @param headers further headers of a queue's message
 * @param expiresAt when a queue's message expires, or null
 */
public record SendContext(
    Caller runsAs,
    String domain,
    String name,
    String id,
    Map<String, String> headers,
    Instant expiresAt) {
  SendContext as(Caller sender) {
    return new SendContext(sender, domain, name, id, headers, expiresAt);
  }

  OutgoingMessage message(SendItem.ToQueue item) {
    Map<String, String> all = new HashMap<>(item.headers());
    all.putAll(headers);
    if (all.size() > Headers.MOST) {
      throw new ValidationFailedException(
          "headers",
          "must have at most %d entries, because Restante adds its own"
              .formatted(Headers.MOST - headers.size()));
    }
    return OutgoingMessage.builder(new QueueAddress(domain, item.queue()), id, item.payload())
        .headers(all)
        .orderingKey(item.orderingKey())
        .expiresAt(expiresAt)
        .contentType(item.contentType())
        .subqueue(item.subqueue())
        .build();
  }

  Submission envelope(SendItem.ToMailbox item) {
    return new Submission(
        new MailboxAddress(domain, item.mailbox()),
        id,
        item.body(),
        item.protocolVersion(),
        item.contentType(),
        item.ttlSeconds(),
        item.acknowledgeTo(),
        !Boolean.FALSE.equals(item.wake()),
        null,
        null);
  }

  OutgoingEvent event(SendItem.ToTopic item) {
    return new OutgoingEvent(
        new TopicAddress(domain, item.topic()),
        id,
        item.type(),
        item.key(),
        item.payload(),
        item.headers(),
        item.details(),
        OutgoingEvent.Expected.ANYTHING,
        null,
        item.contentType(),
        null);
  }
}
