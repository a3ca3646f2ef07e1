package io.restante.test.amqp.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

/**
 * Requests of several threads, whose replies share one queue. Each thread selects its own reply.
 */
@Tag("slow")
class FixedReplyQueueIT {
  private static final List<String> ITEMS =
      IntStream.range(0, 12).mapToObj(i -> "lamp-" + i).toList();

  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue replies = RestQueue.named(domain, "replies");
  private final ConnectionFactory factory =
      new JmsConnectionFactory(
          "test",
          TestServer.adminToken(),
          "amqp://127.0.0.1:%d?jms.queuePrefix=/domains/%s/queues/"
              .formatted(TestServer.amqpPort(), domain.domain()));
  private final ExecutorService threads = Executors.newFixedThreadPool(4);
  private final CamelContext camel = new DefaultCamelContext();

  /** Camel answers with the correlation id of a request, or else with its message id. */
  @BeforeEach
  void startTheServiceOfPrices() throws Exception {
    RestQueue.named(domain, "prices").put(Map.of()).expect(201);
    replies.put(Map.of()).expect(201);
    replies.enqueue("abandoned").expect(201);
    camel.addComponent("jms", JmsComponent.jmsComponent(factory));
    RouteBuilder.addRoutes(
        camel,
        routes -> routes.from("jms:queue:prices").setBody(routes.simple("price of ${body}")));
    camel.start();
  }

  @AfterEach
  void stop() {
    threads.shutdownNow();
    camel.stop();
  }

  @Test
  void springSelectsByTheIdOfItsRequest() {
    CachingConnectionFactory cache = new CachingConnectionFactory(factory);
    cache.setCacheConsumers(false);
    JmsTemplate template = new JmsTemplate(cache);
    template.setReceiveTimeout(20_000);

    requireOwnReplies(item -> ask(template, item));

    cache.destroy();
  }

  private static Object ask(JmsTemplate template, String item) {
    String id =
        template.execute(
            "prices",
            (session, producer) -> {
              Message request = session.createTextMessage(item);
              request.setJMSReplyTo(session.createQueue("replies"));
              producer.send(request);
              return request.getJMSMessageID();
            });
    return template.receiveSelectedAndConvert("replies", "JMSCorrelationID = '" + id + "'");
  }

  @Test
  void camelSelectsFromASharedReplyQueue() {
    ProducerTemplate template = camel.createProducerTemplate();

    requireOwnReplies(
        item ->
            template.requestBody(
                "jms:queue:prices?replyTo=replies&replyToType=Shared&receiveTimeout=100",
                item,
                String.class));
  }

  private void requireOwnReplies(Function<String, Object> ask) {
    List<CompletableFuture<Object>> answers =
        ITEMS.stream()
            .map(item -> CompletableFuture.supplyAsync(() -> ask.apply(item), threads))
            .toList();

    assertThat(answers.stream().map(CompletableFuture::join))
        .containsExactlyElementsOf(ITEMS.stream().map(item -> "price of " + item).toList());
    assertThat(replies.inspect("abandoned").json().path("attempts").asInt()).isZero();
  }
}
