package io.restante.test.amqp.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;

@Tag("slow")
class SpringExampleIT {
  private final Shop shop = new Shop();
  private final ConnectionFactory factory =
      new JmsConnectionFactory("shop", shop.token, shop.uri());
  private final List<String> handled = new CopyOnWriteArrayList<>();

  @Test
  void listenerGetsTheOrderOfTheTemplate() {
    send(factory);
    assertThat(shop.orders.counter("storedMessages")).isOne();

    listenUntilOnlyDeadLetters(0, handled::add);

    assertThat(handled).containsExactly("lamp");
  }

  /** The failing order is the first one, so each rollback meets prefetched orders. */
  @Test
  void failingOrderIsParkedAndEachOtherOrderIsHandledOnce() {
    List<String> others = IntStream.range(0, 40).mapToObj(i -> "lamp-" + i).toList();
    order("unicorn");
    others.forEach(this::order);

    listenUntilOnlyDeadLetters(
        1,
        item -> {
          handled.add(item);
          if (item.equals("unicorn")) {
            throw new IllegalStateException("The test has no unicorn in stock.");
          }
        });

    List<String> expected = new ArrayList<>(others);
    expected.addAll(Collections.nCopies(Shop.MAX_ATTEMPTS, "unicorn"));
    assertThat(handled).containsExactlyInAnyOrderElementsOf(expected);
    JsonNode parked = shop.orders.inspect("unicorn").expect(200).json();
    assertThat(parked.path("state").asText()).isEqualTo("DEAD_LETTERED");
    assertThat(parked.path("reason").asText()).isEqualTo("ROLLBACK");
    for (String id : others) {
      JsonNode other = shop.orders.inspect(id).expect(200).json();
      assertThat(other.path("state").asText()).as("%s", other).isEqualTo("ACKED");
      assertThat(other.path("attempts").asInt()).as("%s", other).isOne();
    }
  }

  private void order(String item) {
    shop.orders.enqueue(item, Map.of("payload", item, "contentType", "text/plain")).expect(201);
  }

  private void listenUntilOnlyDeadLetters(int number, Consumer<String> warehouse) {
    DefaultMessageListenerContainer container = listen(factory, warehouse);
    try {
      shop.awaitOnlyDeadLetters(number);
    } finally {
      container.shutdown();
    }
  }

  private static void send(ConnectionFactory factory) {
    CachingConnectionFactory cache = new CachingConnectionFactory(factory);
    JmsTemplate template = new JmsTemplate(cache);
    template.convertAndSend("orders", "lamp"); // Returns when the order is stored.
    cache.destroy();
  }

  private static DefaultMessageListenerContainer listen(
      ConnectionFactory factory, Consumer<String> warehouse) {
    SessionAwareMessageListener<TextMessage> listener =
        (order, session) -> warehouse.accept(order.getText());
    DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
    container.setConnectionFactory(factory);
    container.setDestinationName("orders");
    container.setSessionTransacted(true);
    container.setMessageListener(listener);
    container.afterPropertiesSet();
    container.start();
    return container;
  }
}
