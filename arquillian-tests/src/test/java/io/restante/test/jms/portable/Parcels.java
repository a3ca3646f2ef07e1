package io.restante.test.jms.portable;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Sends messages that fail or expire, and shows what the beans on {@code DLQ} and {@code
 * ExpiryQueue} get.
 */
@JMSDestinationDefinition(
    name = "java:/queue/parcels",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "Parcels")
@JMSDestinationDefinition(
    name = "java:/queue/unread",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "Unread")
@JMSDestinationDefinition(
    name = "java:/topic/scans",
    interfaceName = "jakarta.jms.Topic",
    destinationName = "Scans")
@WebServlet("/parcels")
public class Parcels extends HttpServlet {
  private static final long serialVersionUID = 1L;

  static final List<String> RECEIVED = new CopyOnWriteArrayList<>();
  static final Set<String> IDS = ConcurrentHashMap.newKeySet();

  @Inject private transient JMSContext jms;

  @Resource(lookup = "java:/queue/parcels")
  private transient Queue parcels;

  @Resource(lookup = "java:/queue/unread")
  private transient Queue unread;

  @Resource(lookup = "java:/topic/scans")
  private transient Topic scans;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    try {
      send(parcels, "failed", 600_000);
      send(scans, "published", 0);
      send(unread, "expired", 200);
    } catch (JMSException e) {
      throw new IOException(e);
    }
  }

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    // Artemis looks for expired messages only every 30 seconds, or for a consumer.
    if (RECEIVED.size() == 2) {
      try (JMSConsumer none = jms.createConsumer(unread, "weight = 0")) {
        none.receiveNoWait();
      }
    }
    RECEIVED.forEach(response.getWriter()::println);
  }

  private void send(Destination to, String text, long timeToLive) throws JMSException {
    Message message = jms.createTextMessage(text);
    synchronized (IDS) {
      jms.createProducer()
          .setProperty("weight", 17)
          .setJMSCorrelationID("order")
          .setJMSType("parcel")
          .setPriority(7)
          .setTimeToLive(timeToLive)
          .send(to, message);
      IDS.add(message.getJMSMessageID());
    }
  }
}
