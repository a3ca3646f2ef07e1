package io.restante.bench.step.application;

import jakarta.inject.Inject;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Takes a message, writes a row and sends a message, in one transaction. */
public abstract class Step implements MessageListener {
  @Inject private Units units;
  @Inject private JMSContext jms;

  abstract Destination replies();

  @Override
  public void onMessage(Message message) {
    Round round = Round.current();
    round.awaitStart();
    try {
      units.named(round.unit()).persist(new StepRow(message.getJMSMessageID()));
      jms.createProducer().send(replies(), message.getBody(byte[].class));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
    round.finishStep();
  }
}
