package io.restante.test.amqp.examples;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import java.util.List;
import java.util.Map;
import org.apache.camel.CamelContext;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CamelExampleIT {
  private final Shop shop = new Shop();

  /** The billing fails after the send, so only the transaction keeps the shipment out. */
  @Test
  void ordersAreShippedOnceAndAFailingOrderIsParkedWithoutAShipment() throws Exception {
    for (String item : List.of("lamp", "unicorn", "chair")) {
      shop.orders.enqueue(item, Map.of("payload", item, "contentType", "text/plain")).expect(201);
    }
    Processor billing =
        exchange -> {
          if (exchange.getMessage().getBody(String.class).contains("unicorn")) {
            throw new IllegalStateException("The test has no price for a unicorn.");
          }
        };

    CamelContext camel = example(new JmsConnectionFactory("shop", shop.token, shop.uri()), billing);
    try {
      shop.awaitOnlyDeadLetters(1);
    } finally {
      camel.stop();
    }

    assertThat(shop.shipments())
        .containsExactlyInAnyOrder("1 parcel with a lamp", "1 parcel with a chair");
    assertThat(shop.orders.inspect("unicorn").expect(200).text("reason")).isEqualTo("ROLLBACK");
  }

  private static CamelContext example(ConnectionFactory factory, Processor billing)
      throws Exception {
    JmsComponent jms = JmsComponent.jmsComponent(factory);
    jms.setTransacted(true);
    jms.setLazyCreateTransactionManager(false);
    jms.setCacheLevelName("CACHE_CONSUMER");

    CamelContext camel = new DefaultCamelContext();
    camel.addComponent("jms", jms);
    RouteBuilder.addRoutes(
        camel,
        routes ->
            routes
                .from("jms:queue:orders")
                .setBody(routes.simple("1 parcel with a ${body}"))
                .to("jms:queue:shipping")
                .process(billing));
    camel.start();
    return camel;
  }
}
