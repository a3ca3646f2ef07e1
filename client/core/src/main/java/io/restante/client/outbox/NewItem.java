package io.restante.client.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.json.JsonObject;
import io.restante.client.request.ItemJson;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;

/**
 * An item to store.
 *
 * @param bytes the size of {@code json} in a request
 * @param acknowledgeTo the name of the target that gets the {@code ACK} envelope, or null
 * @param hasTtl whether the item has a time to live, which counts from now
 */
record NewItem(
    Target target, String itemId, String json, int bytes, String acknowledgeTo, boolean hasTtl) {
  /** The largest envelope of the server fits, with its body in Base64. */
  private static final int MAX_BYTES = 6 * 1024 * 1024;

  NewItem {
    if (bytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "The item for " + target.name() + " is larger than 6 MiB. Make it smaller.");
    }
  }

  static NewItem of(OutgoingMessage message) {
    QueueAddress queue = message.queue();
    return of(
        Target.of(queue.domain(), queue.resource()),
        message.messageId(),
        ItemJson.item(message),
        null);
  }

  static NewItem of(OutgoingEvent event) {
    TopicAddress topic = event.topic();
    return of(
        Target.of(topic.domain(), topic.resource()), event.eventId(), ItemJson.item(event), null);
  }

  static NewItem of(Submission envelope) {
    String domain = envelope.mailbox().domain();
    String acknowledgeTo =
        envelope.acknowledgeTo() == null
            ? null
            : Target.of(domain, new MailboxAddress(domain, envelope.acknowledgeTo()).resource())
                .name();
    return of(
        Target.of(domain, envelope.mailbox().resource()),
        envelope.messageId(),
        ItemJson.item(envelope),
        acknowledgeTo);
  }

  private static NewItem of(Target target, String itemId, JsonObject item, String acknowledgeTo) {
    String json = item.toString();
    return new NewItem(
        target, itemId, json, json.getBytes(UTF_8).length, acknowledgeTo, item.has("ttlSeconds"));
  }
}
