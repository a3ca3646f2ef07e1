package io.restante.spring;

import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.topic.OutgoingEvent;

/** Stores the items of the template, at the server or in the outbox. */
interface Sender {
  void send(OutgoingMessage message);

  void send(OutgoingEvent event);

  void send(Submission envelope);

  boolean once(String scope, String id);
}
