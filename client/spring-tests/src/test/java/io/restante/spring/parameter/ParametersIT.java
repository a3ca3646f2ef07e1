package io.restante.spring.parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.request.AtomicCommand;
import io.restante.client.worker.DeadLetterException;
import io.restante.client.worker.RetryLaterException;
import io.restante.junit.RestanteTest;
import io.restante.junit.TestRestante;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.spring.RestanteHandler;
import io.restante.spring.RestanteHeaders;
import io.restante.spring.RestanteListener;
import io.restante.spring.RestanteTemplate;
import io.restante.spring.shop.Order;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;

/** The values that the parameters of listeners get. The application has H2, and so no outbox. */
@Tag("system")
@SpringBootTest(properties = {"restante.outbox.enabled=false", "spring.sql.init.mode=never"})
@RestanteTest
class ParametersIT {
  private static final Order LAMP = new Order("17", "lamp");
  private static final Map<String, List<Object>> CALLS = new ConcurrentHashMap<>();

  @Autowired RestanteTemplate template;
  private TestRestante restante;

  @SpringBootConfiguration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import({Listeners.class, OrderListener.class, SalesListener.class})
  static class Application {
    @Bean
    Declared<Order> declared() {
      return new Declared<>();
    }
  }

  static class Listeners {
    @RestanteListener(queue = "header")
    void header(
        Order order,
        @Header("tenant") String tenant,
        @Header int size,
        @Header(name = "absent", defaultValue = "none") String absent) {
      CALLS.put("header", List.of(order, tenant, size, absent));
    }

    @RestanteListener(queue = "headers")
    void headers(@Headers Map<String, Object> headers, Map<String, Object> payload) {
      CALLS.put("headers", List.of(Map.copyOf(headers), payload));
    }

    @RestanteListener(queue = "message")
    void message(Message<Order> message, String json) {
      CALLS.put("message", List.of(message.getPayload(), message.getHeaders().get("tenant"), json));
    }

    @RestanteListener(queue = "messages", batchSize = "10")
    void messages(List<Message<Order>> messages) {
      CALLS.put(
          "messages",
          List.of(messages.get(0).getPayload(), messages.get(0).getHeaders().get("tenant")));
    }

    @RestanteListener(queue = "bytes")
    void bytes(byte[] bytes) {
      CALLS.put("bytes", List.of(bytes));
    }

    @RestanteListener(queue = "later")
    void later() {
      throw new RetryLaterException(Duration.ofHours(1));
    }
  }

  abstract static class Base<T> {
    @RestanteListener(queue = "generic")
    void one(T payload) {
      CALLS.put("generic", List.of(payload));
    }

    @RestanteListener(queue = "generics")
    void several(List<T> payload) {
      CALLS.put("generics", List.copyOf(payload));
    }
  }

  static class OrderListener extends Base<Order> {}

  static class Declared<T> {
    @RestanteListener(queue = "declared")
    void one(Message<T> message) {
      CALLS.put("declared", List.of(message.getPayload()));
    }
  }

  @RestanteListener(topic = "sales", group = "shop")
  static class SalesListener {
    @RestanteHandler("sold")
    AtomicCommand sold(Order order) {
      CALLS.put("sold", List.of(order));
      return AtomicCommand.create();
    }

    @RestanteHandler("lost")
    void lost() {
      throw new DeadLetterException("LOST");
    }

    @RestanteHandler(isDefault = true)
    void other(@Header(RestanteHeaders.TYPE) String type) {
      CALLS.put("other", List.of(type));
    }
  }

  @BeforeEach
  void take(TestRestante ofTest) {
    restante = ofTest;
  }

  @Test
  void aHeaderIsTheHeader() {
    assertThat(call("header", LAMP)).containsExactly(LAMP, "acme", 3, "none");
  }

  @Test
  void headersAreThoseOfTheSenderAndTheFactsOfTheDelivery() {
    assertThat(call("headers", LAMP))
        .containsExactly(
            Map.of(
                "tenant",
                "acme",
                "size",
                "3",
                "id",
                "own",
                RestanteHeaders.ID,
                "m",
                RestanteHeaders.ATTEMPT,
                1),
            Map.of("id", "17", "item", "lamp"));
  }

  @Test
  void aMessageHasPayloadAndHeadersAlsoInABatch() {
    assertThat(call("message", LAMP))
        .containsExactly(LAMP, "acme", "{\"id\":\"17\",\"item\":\"lamp\"}");
    assertThat(call("messages", LAMP)).containsExactly(LAMP, "acme");
  }

  @Test
  void aTypeVariableIsTheTypeOfTheBean() {
    assertThat(call("generic", LAMP)).containsExactly(LAMP);
    assertThat(call("generics", List.of(LAMP))).containsExactly(LAMP);
    assertThat(call("declared", LAMP)).containsExactly(LAMP);
  }

  @Test
  void bytesOfTheTemplateArriveUnchanged() {
    byte[] bytes = {0, -1, '"'};
    template.enqueue("bytes", "m", bytes);

    restante.awaitAcknowledged("bytes", "m");
    assertThat((byte[]) CALLS.get("bytes").get(0)).isEqualTo(bytes);
  }

  @Test
  void aListenerNamesTheDelayOfItsRetry() {
    template.enqueue("later", "m", 1);
    QueueAddress later = restante.queue("later");

    await()
        .untilAsserted(
            () ->
                assertThat(
                        restante
                            .client()
                            .queues()
                            .findMessage(later, "m")
                            .orElseThrow()
                            .instant("notBefore"))
                    .isAfter(Instant.now().plus(Duration.ofMinutes(50))));
  }

  @Test
  void theTypeOfAnEventChoosesItsHandler() {
    Stream.of("sold", "lost", "counted")
        .forEach(type -> template.publish("sales", type, type, LAMP));

    restante.awaitAcknowledged("sales", "shop", "sold");
    restante.awaitAcknowledged("sales", "shop", "counted");
    assertThat(restante.awaitDeadLetter("sales", "shop", "lost").text("reason")).isEqualTo("LOST");
    assertThat(CALLS)
        .containsEntry("sold", List.of(LAMP))
        .containsEntry("other", List.of("counted"));
  }

  private List<Object> call(String queue, Object payload) {
    restante
        .client()
        .queues()
        .enqueue(
            OutgoingMessage.of(
                    restante.queue(queue), "m", restante.client().mapper().write(payload))
                .withHeaders(
                    Map.of(
                        "tenant",
                        "acme",
                        "size",
                        "3",
                        "id",
                        "own",
                        RestanteHeaders.KEY,
                        "forged")));
    restante.awaitAcknowledged(queue, "m");
    return CALLS.get(queue);
  }
}
