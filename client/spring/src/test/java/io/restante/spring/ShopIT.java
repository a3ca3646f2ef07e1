package io.restante.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.restante.client.RestanteClient;
import io.restante.client.error.RequestRejectedException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.server.Distribution;
import io.restante.server.EmbeddedMariaDb;
import io.restante.server.WildFlyHome;
import io.restante.server.WildFlyServer;
import io.restante.spring.shop.Order;
import io.restante.spring.shop.OrderService;
import io.restante.spring.shop.Shop;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MDC;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs the examples of the README against Restante, with the outbox in MariaDB. */
@Tag("system")
class ShopIT {
  private static final String TOKEN = "rst_" + "t".repeat(43);

  private static EmbeddedMariaDb database;
  private static WildFlyServer server;
  private static RestanteClient admin;
  private static ConfigurableApplicationContext shop;

  private final RestanteTemplate template = shop.getBean(RestanteTemplate.class);

  @BeforeAll
  static void start(@TempDir Path keys) {
    Path directory = Path.of("target", "server").toAbsolutePath();
    database =
        EmbeddedMariaDb.in(directory.resolve("mariadb"))
            .fresh()
            .statement("CREATE DATABASE shop")
            .statement("CREATE TABLE shop.orders (id TEXT, item TEXT)")
            .statement("CREATE TABLE shop.shipments (id TEXT, item TEXT NOT NULL)")
            .statement("GRANT ALL ON shop.* TO restante@127.0.0.1")
            .start();
    server =
        WildFlyServer.in(WildFlyHome.of(Distribution.current()), directory.resolve("wildfly"))
            .fresh()
            .shortLived()
            .ear(Path.of(System.getProperty("restante.ear")))
            .database(database)
            .environment("RESTANTE_ADMIN_TOKEN", TOKEN)
            .environment("RESTANTE_KEYS_FILE", keys.resolve("keys.json").toString())
            .environment("RESTANTE_KEYS_CREATE", "true")
            .build();
    server.start().awaitReady();
    admin = RestanteClient.builder().endpoint(endpoint()).token(() -> TOKEN).build();
    Stream.of(
            "queues/shipping",
            "queues/returns",
            "queues/traced",
            "topics/traced",
            "topics/traced/groups/shop",
            "topics/sales",
            "topics/sales/groups/shop",
            "mailboxes/letters")
        .forEach(ShopIT::create);
    shop =
        new SpringApplicationBuilder(Shop.class)
            .properties(
                "restante.endpoint=" + endpoint(),
                "restante.token=" + TOKEN,
                "shop.group=shop",
                "spring.datasource.url=jdbc:mariadb://127.0.0.1:%d/shop".formatted(database.port()),
                "spring.datasource.username=" + database.user(),
                "spring.datasource.password=" + database.password())
            .run();
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable part : new AutoCloseable[] {shop, admin, server, database}) {
      if (part != null) {
        part.close();
      }
    }
  }

  @Test
  void aCommittedOrderIsShippedAndARolledBackOneIsNeverSent() {
    OrderService orders = shop.getBean(OrderService.class);
    shop.getBean(TransactionTemplate.class)
        .executeWithoutResult(
            transaction -> {
              orders.place(new Order("undone", "desk"));
              transaction.setRollbackOnly();
            });
    orders.place(new Order("placed", "lamp"));

    awaitText("shipping", "placed", "ACKED");
    assertThat(shipments("placed")).containsExactly("lamp");
    // The outbox keeps the order, so the first message would be there by now.
    assertThatThrownBy(() -> inspect("shipping", "undone"))
        .isInstanceOf(RequestRejectedException.class);
  }

  @Test
  void onceIsUndoneByAFailureAndPreventsASecondEffect() {
    template.enqueue("shipping", "fails", new Order("repeated", null));
    awaitText("shipping", "fails", "DataIntegrityViolationException");

    for (String copy : List.of("first", "second")) {
      template.enqueue("shipping", copy, new Order("repeated", copy));
      awaitText("shipping", copy, "ACKED");
    }

    assertThat(shipments("repeated")).containsExactly("first");
  }

  @Test
  void listenersContinueTheTraceOfTheirSender() {
    String traceId =
        Observation.createNotStarted("order", shop.getBean(ObservationRegistry.class))
            .observe(
                () -> {
                  template.enqueue("traced", "m", 1);
                  template.publish("traced", "e", "placed", 1);
                  return MDC.get("traceId");
                });

    eventually(
        () -> assertThat(shop.getBean(Shop.class).traceIds).containsExactly(traceId, traceId));
  }

  @Test
  void onceNeedsATransaction() {
    assertThatThrownBy(() -> template.once("scope", "id")).hasMessageContaining("@Transactional");
  }

  @Test
  void theCommandOfAGroupListenerReachesAMailboxListener() {
    template.publish("sales", "sale", "sold", List.of(new Order("1", "chair")));

    eventually(() -> assertThat(shop.getBean(Shop.class).letters).contains("chair"));
  }

  @Test
  void aDeadLetterIsParkedAndCounted() {
    template.enqueue("returns", "return", "{}");

    awaitText("returns", "return", "DEAD_LETTERED", "NO_RETURNS");
    MeterRegistry meters = shop.getBean(MeterRegistry.class);
    eventually(
        () ->
            assertThat(
                    meters
                        .timer(
                            "restante.client.messages",
                            "resource",
                            "main/queues/returns",
                            "outcome",
                            "DEAD_LETTERED")
                        .count())
                .isPositive());
  }

  @Test
  void withoutADatabaseTheTemplateSendsDirectlyAndHealthFollowsTheListener() {
    AutoConfigurationTest.application()
        .withPropertyValues("restante.endpoint=" + endpoint(), "restante.token=" + TOKEN)
        .withBean(LateQueue.class)
        .run(
            context -> {
              HealthIndicator health = context.getBean(HealthIndicator.class);
              eventually(() -> assertThat(health.health().getStatus()).isEqualTo(Status.DOWN));
              create("queues/late");
              eventually(() -> assertThat(health.health().getStatus()).isEqualTo(Status.UP));

              context.stop();
              context.getBean(RestanteTemplate.class).enqueue("late", "direct", 1);
              assertThat(inspect("late", "direct")).doesNotContain("ACKED");
              context.start();
              awaitText("late", "direct", "ACKED");
            });
  }

  static class LateQueue {
    @RestanteListener(queue = "late", leaseDuration = "10s")
    void handle() {}
  }

  private static String endpoint() {
    return server.rootUri().resolve("v1").toString();
  }

  private static void create(String resource) {
    admin.transport().send(Request.put("/domains/main/" + resource).body(JsonObject.EMPTY));
  }

  private static String inspect(String queue, String id) {
    return admin
        .transport()
        .send(Request.get("/domains/main/queues/{}/messages/{}", queue, id), JsonObject::toString);
  }

  private static List<String> shipments(String id) {
    return shop.getBean(JdbcTemplate.class)
        .queryForList("SELECT item FROM shipments WHERE id = ?", String.class, id);
  }

  private static void awaitText(String queue, String id, String... parts) {
    eventually(() -> assertThat(inspect(queue, id)).contains(parts));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreException(RequestRejectedException.class)
        .untilAsserted(assertion);
  }
}
