package io.restante.test.amqp.examples;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Test;

class QpidJmsExampleIT {
  private final Shop shop = new Shop();

  @Test
  void orderIsAcknowledgedAndItsShipmentIsStored() {
    example(shop.uri(), shop.token);

    assertThat(shop.orders.counter("storedMessages")).isZero();
    assertThat(shop.shipments()).containsExactly("1 parcel with a lamp");
  }

  private static void example(String uri, String token) {
    ConnectionFactory factory = new JmsConnectionFactory("shop", token, uri);
    try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      jms.createProducer().send(jms.createQueue("orders"), "lamp");
      jms.commit();

      JMSConsumer orders = jms.createConsumer(jms.createQueue("orders"));
      String item = orders.receiveBody(String.class, 30_000);
      jms.createProducer().send(jms.createQueue("shipping"), "1 parcel with a " + item);
      jms.commit(); // Acknowledges the order and stores the shipment, or does neither.
    }
  }
}
