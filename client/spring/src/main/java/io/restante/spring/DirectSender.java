package io.restante.spring;

import io.restante.client.RestanteClient;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.topic.OutgoingEvent;

/** Sends to the server at once. A rollback of the application does not undo it. */
record DirectSender(RestanteClient client) implements Sender {
  @Override
  public void send(OutgoingMessage message) {
    client.queues().enqueue(message);
  }

  @Override
  public void send(OutgoingEvent event) {
    client.topics().publish(event);
  }

  @Override
  public void send(Submission envelope) {
    client.mailboxes().submit(envelope);
  }

  @Override
  public boolean once(String scope, String id) {
    throw new IllegalStateException(
        "once needs the outbox. Configure a DataSource, and leave restante.outbox.enabled on.");
  }
}
