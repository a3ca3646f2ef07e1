package io.restante.test.client.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** The behavior of the shop on every runtime. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ConnectorContract {
  static final String SHIPPING = "/domains/main/queues/shipping";

  private final OwnServer server;
  private final ShopRuntime runtime;
  private TestDomain domain;
  private AutoCloseable shop;

  ConnectorContract(OwnServer server, ShopRuntime runtime) {
    this.server = server;
    this.runtime = runtime;
  }

  @BeforeAll
  void startShop() throws Exception {
    server.administerDatabase("CREATE OR REPLACE DATABASE shop");
    server.administerDatabase(
        "CREATE TABLE shop.orders (id VARCHAR(99) CHECK (id NOT LIKE 'bad%'))");
    domain = TestDomain.newDomain(server.admin(0));
    for (String name : List.of("orders", "placements", "parcels", "archive", "health", "last")) {
      queue(name).put(Map.of()).expect(201);
    }
    topic("invoices").put(Map.of()).expect(201);
    topic("news").put(Map.of()).expect(201);
    RestGroup.named(topic("news"), "shop").put(Map.of()).expect(201);
    domain.mailboxNamed("letters").put(Map.of()).expect(201);
    domain.mailboxNamed("notices").put(Map.of()).expect(201);
    shop = runtime.start(server, domain.domain());
  }

  @AfterAll
  void stopShop() throws Exception {
    if (shop != null) {
      AutoCloseable running = shop;
      shop = null;
      running.close();
    }
  }

  @Test
  void anEmptyOrderIsParkedAndTheNextOneBecomesAnInvoice() {
    RestQueue orders = queue("orders");
    orders.enqueue("empty", Map.of("payload", Map.of("item", "lamp", "count", 0))).expect(201);
    awaitText(orders, "empty", "DEAD_LETTERED", "EMPTY_ORDER");

    orders.enqueue("two", Map.of("payload", Map.of("item", "lamp", "count", 2))).expect(201);

    awaitText(orders, "two", "ACKED");
    assertThat(topic("invoices").readAll(10))
        .extracting(event -> event.at("/payload/euros").asInt())
        .containsOnly(80);
  }

  @Test
  void theOutboxCommitsAndRollsBackWithTheTransaction() {
    RestQueue placements = queue("placements");
    placements.enqueue("bad-" + runtime).expect(201);
    awaitText(placements, "bad-" + runtime, "SQLIntegrityConstraintViolationException");

    placements.enqueue("good-" + runtime).expect(201);

    eventually(() -> shipment("good-" + runtime).expect(200));
    // The outbox keeps the order, so the first message would be there by now.
    shipment("bad-" + runtime).expect(404);
  }

  @Test
  void anEmitterSendsTheEventOfAGroupToAMailbox() {
    topic("news").publish("sale", Map.of("payload", 7)).expect(201);

    eventually(
        () ->
            assertThat(domain.mailboxNamed("notices").pullAll(10))
                .extracting(envelope -> new String(envelope.get("body").binaryValue(), UTF_8))
                .containsOnly("7"));
  }

  @Test
  void anEnvelopeIsCommittedWhenTheOutboxHasItsCopy() {
    RestQueue archive = queue("archive");
    archive.put(Map.of("maxStoredMessages", 1)).expect(200);
    archive.enqueue("fills-the-queue").expect(201);
    RestMailbox letters = domain.mailboxNamed("letters");

    letters.submit("letter", "[1]".getBytes(UTF_8)).expect(201);

    eventually(() -> assertThat(letters.pendingIds()).isEmpty());
    archive.settle("ack", archive.take()).expect(200);
    eventually(
        () ->
            assertThat(RestQueue.deliveries(archive.receive()))
                .extracting(copy -> copy.payload().toString())
                .containsOnly("[1]"));
  }

  @Test
  void aRejectedSendNacksItsMessageAndTheChannelContinues() {
    RestQueue parcels = queue("parcels");
    parcels.enqueue("lost", Map.of("headers", Map.of("to", "missing"))).expect(201);
    awaitText(parcels, "lost", "RequestRejectedException");

    parcels.enqueue("parcel-" + runtime, Map.of("headers", Map.of("to", "shipping"))).expect(201);

    awaitText(parcels, "parcel-" + runtime, "ACKED");
    shipment("parcel-" + runtime).expect(200);
  }

  @Test
  void aChannelIsFailingUntilItsQueueExists() {
    awaitFailingChannels("late");

    queue("late").put(Map.of()).expect(201);

    awaitFailingChannels("");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aShutdownStopsAllChannelsAtOnceAndLetsAHandlerFinishAndSend() throws Exception {
    String id = "last-" + runtime;
    queue("last").enqueue(id).expect(201);
    eventually(() -> shipment("begun-" + id).expect(200));

    stopShop();

    assertThat(queue("last").state(id)).isEqualTo("ACKED");
    shipment(id).expect(200);
  }

  private void awaitFailingChannels(String names) {
    RestQueue health = queue("health");
    eventually(
        () -> {
          String id = UUID.randomUUID().toString();
          health.enqueue(id).expect(201);
          awaitText(health, id, "DEAD_LETTERED");
          assertThat(health.inspect(id).text()).contains("\"failing:" + names + '"');
        });
  }

  private Reply shipment(String id) {
    return server.admin(0).get(SHIPPING + "/messages/" + id);
  }

  private RestQueue queue(String name) {
    return RestQueue.named(domain, name);
  }

  private RestTopic topic(String name) {
    return RestTopic.named(domain, name);
  }

  private static void awaitText(RestQueue queue, String id, String... parts) {
    eventually(() -> assertThat(queue.inspect(id).text()).contains(parts));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(2)).untilAsserted(assertion);
  }
}
