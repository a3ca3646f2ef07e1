package io.restante.due;

import io.restante.content.Payloads;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Headers;
import io.restante.identifier.Identifiers;
import io.restante.queue.Subqueue;
import io.restante.topic.EventDetails;
import java.util.Map;
import java.util.Objects;

/**
 * A message, envelope or event that Restante sends later. It has no id and no points in time. Its
 * target is in the domain of its schedule or saga.
 */
public sealed interface SendItem {
  /** Returns the name of the target in grants, such as {@code queues/reports}. */
  String target();

  /** Returns a message without headers and without an ordering key. */
  static SendItem message(String queue, String payload) {
    return new ToQueue(queue, payload, null, null, null, null);
  }

  /**
   * A message, with the rules of {@link io.restante.queue.OutgoingMessage}.
   *
   * @param queue the name of the queue
   * @param payload a JSON value, as text
   * @param headers the headers, or null. Those that Restante adds count towards their limit
   * @param orderingKey if null, and if the queue needs one, it is the name of the schedule or saga
   * @param contentType null if the payload is any JSON value. Otherwise a media type: see {@link
   *     Payloads}
   * @param subqueue the priority and the fairness key. Null for {@link Subqueue#PLAIN}
   */
  record ToQueue(
      String queue,
      String payload,
      Map<String, String> headers,
      String orderingKey,
      String contentType,
      Subqueue subqueue)
      implements SendItem {

    /**
     * @throws ValidationFailedException if the name or the headers are not valid
     */
    public ToQueue {
      Identifiers.require("queue", queue);
      subqueue = Objects.requireNonNullElse(subqueue, Subqueue.PLAIN);
      contentType = Payloads.requireType(contentType);
      // The payload is stored as text, which a node of an earlier release may have to send.
      payload = Payloads.withStandardBase64(contentType, payload);
      headers = Headers.require(headers);
    }

    @Override
    public String target() {
      return "queues/" + queue;
    }
  }

  /**
   * An envelope, with the rules of {@link io.restante.mailbox.Submission}.
   *
   * @param mailbox the name of the mailbox
   * @param body the content. The array is not copied
   * @param protocolVersion the version of the content
   * @param contentType the content type, or null
   * @param ttlSeconds the time to live, or null
   * @param acknowledgeTo the mailbox for the acknowledgement, or null
   * @param wake false if the envelope must cause no call of a webhook. True is kept as null
   */
  record ToMailbox(
      String mailbox,
      byte[] body,
      int protocolVersion,
      String contentType,
      Long ttlSeconds,
      String acknowledgeTo,
      Boolean wake)
      implements SendItem {
    /**
     * @throws ValidationFailedException if the name is not valid
     */
    public ToMailbox {
      Identifiers.require("mailbox", mailbox);
      // The default is null, so that stored hashes of items stay the same.
      wake = Boolean.TRUE.equals(wake) ? null : wake;
    }

    @Override
    public String target() {
      return "mailboxes/" + mailbox;
    }
  }

  /**
   * An event, with the rules of {@link io.restante.topic.OutgoingEvent}.
   *
   * @param topic the name of the topic
   * @param type the type of the event
   * @param key the key of the event, or null
   * @param payload a JSON value, as text
   * @param headers the headers, or null
   * @param details further facts, without {@code occurredAt}
   * @param contentType null if the payload is any JSON value. Otherwise a media type: see {@link
   *     Payloads}
   */
  record ToTopic(
      String topic,
      String type,
      String key,
      String payload,
      Map<String, String> headers,
      EventDetails details,
      String contentType)
      implements SendItem {
    /**
     * @throws ValidationFailedException if the name, the headers or the details are not valid
     */
    public ToTopic {
      Identifiers.require("topic", topic);
      contentType = Payloads.requireType(contentType);
      payload = Payloads.withStandardBase64(contentType, payload);
      headers = Headers.require(headers);
      if (details.occurredAt() != null) {
        throw new ValidationFailedException("occurredAt", "must be absent");
      }
    }

    @Override
    public String target() {
      return "topics/" + topic;
    }
  }
}
