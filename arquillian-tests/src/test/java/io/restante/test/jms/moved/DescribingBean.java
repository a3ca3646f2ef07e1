package io.restante.test.jms.moved;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Describes each message, and answers one that has a queue for replies. */
public class DescribingBean implements MessageListener {
  static final List<String> RECEIVED = new CopyOnWriteArrayList<>();

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private ConnectionFactory restante;

  @Override
  public void onMessage(Message message) {
    try (JMSContext jms = restante.createContext()) {
      if (message.getJMSReplyTo() instanceof Queue replies) {
        jms.createProducer().send(replies, "answer");
      }
      RECEIVED.add(Descriptions.of(message));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
