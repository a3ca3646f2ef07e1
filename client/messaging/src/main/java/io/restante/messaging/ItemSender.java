package io.restante.messaging;

import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.topic.OutgoingEvent;
import java.util.function.Consumer;

/** The blocking calls that store an item, at the server or in the outbox. */
record ItemSender(
    Consumer<OutgoingMessage> messages,
    Consumer<OutgoingEvent> events,
    Consumer<Submission> envelopes) {
  static ItemSender to(RestanteClient client) {
    return new ItemSender(
        client.queues()::enqueue, client.topics()::publish, client.mailboxes()::submit);
  }

  static ItemSender to(Outbox outbox) {
    return new ItemSender(outbox::send, outbox::send, outbox::send);
  }
}
