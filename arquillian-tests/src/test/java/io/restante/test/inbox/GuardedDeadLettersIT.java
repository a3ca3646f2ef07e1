package io.restante.test.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.inbox.guard.InboxGuard;
import io.restante.server.EmbeddedMariaDb;
import io.restante.test.decision.Host;
import io.restante.test.failover.Relay;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.Application;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import java.io.File;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.example.guarded.ClaimingConsumer;
import org.example.guarded.GuardedConsumer;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A message that is dead in the inbox keeps its payload, on Restante and on Artemis. The brokers
 * allow ten deliveries, and the guard three attempts.
 */
@Tag("slow")
class GuardedDeadLettersIT {
  private static final String ARTEMIS = "GuardedOrders";
  private static final String ARTEMIS_CLAIMING = "ClaimedOrders";
  private static final String INBOX = "/domains/main/inbox/guarded";
  private static final String REFUSED = "java.lang.IllegalArgumentException";
  private static final String TOPIC = "/domains/main/topics/guarded";
  private static final String GROUP = TOPIC + "/groups/shop.billing";

  private static RestQueue orders;
  private static RestQueue support;
  private static RestQueue routed;
  private static RestQueue copies;
  private static RestQueue claiming;

  private final RestClient admin = RestClient.admin();
  private final RestClient shop = RestClient.at(TestServer.rootUri().resolve("/guarded"));
  private final String order = TestDomain.unique("order");

  @BeforeAll
  static void deploy() {
    orders = queue("orders", Map.of());
    support = queue("support", Map.of());
    copies = queue("copies", Map.of());
    routed = queue("routed", Map.of("deadLetterQueue", copies.name()));
    claiming = queue("claiming", Map.of());
    for (String name : List.of(ARTEMIS, ARTEMIS_CLAIMING)) {
      ModelNode add = Management.onArtemis("add", "jms-queue", name);
      add.get("entries").add("java:/" + name);
      TestServer.management().execute(add);
    }
    TestServer.management().deploy(archive());
  }

  @AfterAll
  static void undeploy() {
    TestServer.management().remove("guarded.war");
    for (String name : List.of(ARTEMIS, ARTEMIS_CLAIMING)) {
      TestServer.management().execute(Management.onArtemis("remove", "jms-queue", name));
    }
    ModelNode remove = Management.onArtemis("remove-messages", "jms-queue", "DLQ");
    remove.get("filter").set("orderId IS NOT NULL");
    TestServer.management().execute(remove);
    List.of(orders, support, routed, copies, claiming).forEach(queue -> queue.delete(true));
    RestClient.admin().delete(TOPIC + "?force=true");
  }

  @Test
  void lastFailureMakesADeadLetterWithItsExceptionAndPayload() {
    ServerLog log = ServerLog.fromNow();

    JsonNode letter = awaitEnd(orders, send(orders, order));

    assertThat(letter.path("state").asText()).isEqualTo("DEAD_LETTERED");
    assertThat(letter.path("attempts").asInt()).isEqualTo(3);
    assertThat(letter.path("reason").asText()).isEqualTo("EXCEPTION");
    assertThat(letter.path("detail").asText())
        .isEqualTo("java.lang.IllegalArgumentException: refused " + order);
    assertThat(orders.payload(order).expect(200).text("payload")).isEqualTo("payload");
    assertThat(runs(order)).isEqualTo(3);
    assertThat(log.lines()).anyMatch(line -> line.matches("\\s+at .*OrderHandler.handle.*"));
  }

  @Test
  void messageOfTheExceptionIsNotStoredInClear() {
    awaitEnd(orders, send(orders, order));

    assertThat(Rows.texts("SELECT last_error FROM inbox WHERE message_id = ?", order))
        .containsExactly(REFUSED);
    String quoted = "SELECT LOCATE('refused', detail) FROM inbox_failure WHERE message_id = ?";
    assertThat(Rows.count(quoted, order)).isZero();
  }

  @Test
  void onlyReadersOfTheQueueSeeTheMessageOfTheException() {
    String text = REFUSED + ": refused " + order;
    String resource = "queues/" + orders.name();
    RestClient reader = operatorWith(resource, "queue:read");
    awaitEnd(orders, send(orders, order));

    assertThat(lastErrorFor(operatorWith("*", "protected:read"))).isEqualTo(REFUSED);
    assertThat(lastErrorFor(reader)).isEqualTo(text);
    assertThat(lastErrorFor(admin)).isEqualTo(text);

    RestClient trusted = operatorWith(resource, "queue:read", "queue:manage", "protected:read");
    orders.put(Map.of("protected", Map.of("headers", List.of("pin")))).expect(200);
    try {
      assertThat(lastErrorFor(reader)).isEqualTo(REFUSED);
      assertThat(lastErrorFor(admin)).isEqualTo(REFUSED);
      assertThat(admin.get(INBOX + "/dead?limit=1000").text()).contains(order).doesNotContain(text);
      assertThat(lastErrorFor(trusted)).isEqualTo(text);
    } finally {
      orders.as(trusted).put(Map.of("protected", Map.of())).expect(200);
    }
  }

  private String lastErrorFor(RestClient caller) {
    return caller.get(INBOX + "/messages/" + order).expect(200).text("lastError");
  }

  private static RestClient operatorWith(String resource, String... capabilities) {
    return TestDomain.newDomain()
        .principal(
            Stream.concat(
                    Stream.of(new TestDomain.Grant("main", "inbox:operate", "inbox/guarded")),
                    Stream.of(capabilities)
                        .map(each -> new TestDomain.Grant("main", each, resource)))
                .toArray(TestDomain.Grant[]::new))
        .client();
  }

  @Test
  void duplicateOfADeadMessageIsADeadLetterAtOnceAndReopensNothing() {
    awaitEnd(orders, send(orders, order));
    heal(order);

    for (RestQueue queue : List.of(orders, support, claiming)) {
      JsonNode letter = awaitEnd(queue, send(queue, "copy-" + order));
      assertThat(letter.path("state").asText()).isEqualTo("DEAD_LETTERED");
      assertThat(letter.path("attempts").asInt()).isEqualTo(1);
      assertThat(letter.path("reason").asText()).isEqualTo("DEAD_IN_INBOX");
    }
    assertThat(state(support, send(support, order))).isEqualTo("DEAD_LETTERED");
    assertThat(runs(order)).isEqualTo(3);
  }

  @Test
  void eachRedriveReopensTheRecordOnce() {
    awaitEnd(orders, send(orders, order));

    orders.act("redrive", order).expect(200);
    assertThat(state(orders, order)).isEqualTo("DEAD_LETTERED");
    assertThat(runs(order)).isEqualTo(6);

    heal(order);
    orders.act("redrive", order).expect(200);
    assertThat(state(orders, order)).isEqualTo("ACKED");
    assertThat(runs(order)).isEqualTo(7);
    assertThat(record(order).text("state")).isEqualTo("COMPLETED");
  }

  @Test
  void redriveThatHasReopenedTheRecordDoesNotReopenItAfterADuplicateHasFailed() {
    awaitEnd(support, send(support, order));
    support.put(Map.of("retryBaseMillis", 120_000)).expect(200);
    try {
      support.act("redrive", order).expect(200);
      patiently().until(() -> runs(order) == 4 && support.state(order).equals("SCHEDULED"));
      assertThat(state(orders, send(orders, order))).isEqualTo("DEAD_LETTERED");

      TestServer.advanceClock(Duration.ofMinutes(3));

      assertThat(state(support, order)).isEqualTo("DEAD_LETTERED");
      assertThat(runs(order)).isEqualTo(6);
    } finally {
      support.put(Map.of("retryBaseMillis", 0)).expect(200);
    }
  }

  @Test
  void redriveDoesNotReopenACompletedRecord() {
    awaitEnd(orders, send(orders, order));
    awaitEnd(orders, send(orders, "copy-" + order));
    heal(order);

    for (String id : List.of(order, "copy-" + order)) {
      orders.act("redrive", id).expect(200);
      assertThat(state(orders, id)).isEqualTo("ACKED");
    }

    assertThat(runs(order)).isEqualTo(4);
  }

  @Test
  void redriveToAnotherQueueReopensTheRecord() {
    awaitEnd(orders, send(orders, order));
    heal(order);

    redrive(orders, order, Map.of("to", support.name()));

    assertThat(state(support, order)).isEqualTo("ACKED");
    assertThat(record(order).text("state")).isEqualTo("COMPLETED");
  }

  @Test
  void redriveToTheSourceReopensTheRecordEachTime() {
    send(routed, order);
    redrive(copies, awaitCopy(), Map.of("toSource", true));
    String second = awaitCopy();
    assertThat(runs(order)).isEqualTo(6);
    heal(order);

    redrive(copies, second, Map.of("toSource", true));

    patiently().until(() -> record(order).text("state").equals("COMPLETED"));
    assertThat(runs(order)).isEqualTo(7);
  }

  @Test
  void redriveInAGroupReopensTheRecord() {
    Map<String, Object> event =
        Map.of("eventId", order, "type", "t", "payload", 1, "headers", Map.of("orderId", order));
    long position =
        admin.post(TOPIC + "/events", event).expect(201).json().path("position").asLong();
    patiently().until(() -> admin.get(GROUP).text("unfinished").equals("0") && runs(order) == 3);
    assertThat(admin.get(GROUP).text("deadLetters")).isEqualTo("1");
    assertThat(lastErrorFor(operatorWith("topics/guarded", "topic:read"))).endsWith(order);
    assertThat(lastErrorFor(operatorWith("topics/guarded", "topic:publish"))).isEqualTo(REFUSED);
    heal(order);

    admin.post(GROUP + "/dead-letters/redrive", Map.of("positions", List.of(position))).expect(200);

    patiently().until(() -> record(order).text("state").equals("COMPLETED"));
    assertThat(runs(order)).isEqualTo(4);
  }

  @Test
  void onArtemisADeadMessageReachesTheDlqAndSurvivesAMoveBeforeTheRetry() {
    ServerLog log = ServerLog.fromNow();
    assertThat(reachesDlq(ARTEMIS, order)).isTrue();
    assertThat(lastErrorFor(admin)).isEqualTo(REFUSED);
    assertThat(lastErrorFor(operatorWith("inbox/guarded", "protected:read"))).endsWith(order);
    heal(order);

    moveBack();
    awaitEmpty(ARTEMIS);
    assertThat(onDlq("count-messages", order)).isEqualTo(1);
    assertThat(runs(order)).isEqualTo(3);

    admin.post(INBOX + "/dead/retry", Map.of("ids", List.of(order))).expect(200);
    moveBack();
    patiently().until(() -> record(order).text("state").equals("COMPLETED"));
    assertThat(log.lines()).anyMatch(line -> line.matches("\\s+at .*OrderHandler.handle.*"));
  }

  @Test
  void onArtemisAnMdbWithoutTheGuardDoesNotAcknowledgeADeadMessage() {
    awaitEnd(orders, send(orders, order));

    assertThat(reachesDlq(ARTEMIS_CLAIMING, order)).isTrue();
  }

  @Test
  void lostConnectionCountsNoFailure() {
    String disconnected = "disconnected-" + order;

    assertThat(reachesDlq(ARTEMIS, disconnected)).isTrue();

    assertThat(runs(disconnected)).isEqualTo(10);
    assertThat(record(disconnected).status()).isEqualTo(404);
  }

  @Test
  void outageWhoseErrorTheMdbHidesCountsNoFailure() throws Exception {
    String hidden = "hidden-" + order;
    EmbeddedMariaDb database = TestServer.database();
    try (Relay relay = new Relay();
        Host host = Host.shared()) {
      relay.redirect(URI.create(database.jdbcUrl().substring("jdbc:".length())).getPort());
      String url = "jdbc:mariadb://" + relay.address() + "/restante";
      host.datasource("RelayedXa", url, database.user(), database.password());
      assertThat(reachesDlq(ARTEMIS, hidden + "-before")).isFalse();
      relay.setRefusing(true);

      assertThat(reachesDlq(ARTEMIS, hidden)).isTrue();

      assertThat(record(hidden).status()).isEqualTo(404);
    }
  }

  @Test
  void settingsWithoutTheInterceptorFailTheDeploymentOfAWarWithoutBeansXml() {
    assertIsRefused(
        ShrinkWrap.create(WebArchive.class, "half.war")
            .addClass(HalfGuardedConsumer.class)
            .addAsLibraries(InsideServer.jarOf(InboxGuard.class))
            .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml"));
  }

  @Test
  void settingsWithoutTheInterceptorFailTheDeploymentOfAnEjbJarWithCdi() {
    assertIsRefused(ear(ejbJar().addAsManifestResource(EmptyAsset.INSTANCE, "beans.xml")));
  }

  @Test
  void settingsWithoutTheInterceptorFailTheDeploymentOfAnEjbJarWithoutBeansXml() {
    assertIsRefused(ear(ejbJar()));
  }

  @Test
  void settingsWithoutTheInterceptorFailTheDeploymentOnRestanteWithoutCdi() {
    File binding = new File("../example/src/main/webapp/WEB-INF/jboss-ejb3.xml");
    StringAsset noCdi = new StringAsset("<beans bean-discovery-mode=\"none\"/>");

    assertIsRefused(
        ear(
            ejbJar()
                .addAsManifestResource(binding, "jboss-ejb3.xml")
                .addAsManifestResource(noCdi, "beans.xml")));
  }

  private static JavaArchive ejbJar() {
    return ShrinkWrap.create(JavaArchive.class, "half.jar").addClass(HalfGuardedConsumer.class);
  }

  private static EnterpriseArchive ear(JavaArchive beans) {
    return ShrinkWrap.create(EnterpriseArchive.class, "half.ear")
        .addAsModule(beans)
        .addAsLibraries(InsideServer.jarOf(InboxGuard.class))
        .addAsManifestResource(InsideServer.dependencies(), "jboss-deployment-structure.xml");
  }

  private static void assertIsRefused(Archive<?> archive) {
    assertThatThrownBy(
            () -> {
              TestServer.management().deploy(archive);
              TestServer.management().remove(archive.getName());
            })
        .hasMessageContainingAll("HalfGuardedConsumer", "@Interceptors(InboxGuard.class)");
  }

  private static ConditionFactory patiently() {
    return Application.patiently().atMost(Duration.ofSeconds(25));
  }

  /** Sends the order of this test, and returns the id of its message. */
  private String send(RestQueue queue, String id) {
    queue
        .enqueue(id, Map.of("payload", "payload", "headers", Map.of("orderId", order)))
        .expect(201);
    return id;
  }

  private static JsonNode awaitEnd(RestQueue queue, String id) {
    return patiently()
        .until(
            () -> queue.inspect(id).json(),
            message -> message.path("state").asText().matches("ACKED|DEAD_LETTERED"));
  }

  private static String state(RestQueue queue, String id) {
    return awaitEnd(queue, id).path("state").asText();
  }

  private void redrive(RestQueue queue, String id, Map<String, ?> target) {
    admin
        .post(queue.path() + "/messages/" + id + "/redrive", queue.withVersion(id, target))
        .expect(200);
  }

  private String awaitCopy() {
    return patiently()
        .until(
            () -> admin.get(copies.path() + "/messages?state=READY").json().path("messages"),
            ready -> !ready.isEmpty())
        .get(0)
        .path("messageId")
        .asText();
  }

  /** Sends an order to Artemis, and waits until it has left its queue. */
  private boolean reachesDlq(String queue, String id) {
    shop.post("/orders?queue=" + queue + "&order=" + id, null).expect(200);
    awaitEmpty(queue);
    return onDlq("count-messages", id) == 1;
  }

  private static void awaitEmpty(String queue) {
    ModelNode count = Management.onArtemis("read-attribute", "jms-queue", queue);
    count.get("name").set("message-count");
    patiently().until(() -> TestServer.management().execute(count).asLong() == 0);
  }

  private void moveBack() {
    assertThat(onDlq("move-messages", order)).isEqualTo(1);
  }

  private static long onDlq(String name, String id) {
    ModelNode operation = Management.onArtemis(name, "jms-queue", "DLQ");
    operation.get("filter").set("orderId='" + id + "'");
    if (name.equals("move-messages")) {
      operation.get("other-queue-name").set(ARTEMIS);
    }
    return TestServer.management().execute(operation).asLong();
  }

  private Reply record(String id) {
    return admin.get(INBOX + "/messages/" + id);
  }

  private int runs(String id) {
    return Integer.parseInt(shop.get("/orders?order=" + id).expect(200).text());
  }

  private void heal(String id) {
    shop.delete("/orders?order=" + id).expect(200);
  }

  private static RestQueue queue(String name, Map<String, ?> settings) {
    RestQueue queue = RestQueue.named(RestClient.admin(), "main", "guarded." + name);
    queue.put(Map.of("maxAttempts", 10, "retryBaseMillis", 0)).expect(201);
    queue.put(settings).expect(200);
    return queue;
  }

  /** Has no {@code beans.xml}. The beans whose names begin with Artemis receive from there. */
  private static WebArchive archive() {
    Map<String, String> beans =
        Map.of(
            "Orders", bean(GuardedConsumer.class, "destination", orders.name()),
            "Support", bean(GuardedConsumer.class, "destination", support.name()),
            "Routed", bean(GuardedConsumer.class, "destination", routed.name()),
            "Claiming", bean(ClaimingConsumer.class, "destination", claiming.name()),
            "Billing",
                bean(
                    GuardedConsumer.class,
                    "destination",
                    "guarded",
                    "destinationType",
                    "jakarta.jms.Topic",
                    "subscriptionDurability",
                    "Durable",
                    "clientId",
                    "shop",
                    "subscriptionName",
                    "billing"),
            "Artemis", bean(GuardedConsumer.class, "destinationLookup", "java:/" + ARTEMIS),
            "ArtemisClaiming",
                bean(ClaimingConsumer.class, "destinationLookup", "java:/" + ARTEMIS_CLAIMING));
    StringBuilder elements = new StringBuilder();
    StringBuilder bindings = new StringBuilder();
    beans.forEach(
        (name, bean) -> {
          elements.append(
              "<message-driven><ejb-name>%s</ejb-name>%s</message-driven>".formatted(name, bean));
          if (!name.startsWith("Artemis")) {
            bindings.append(
                """
                <r:resource-adapter-binding>
                  <ejb-name>%s</ejb-name><r:resource-adapter-name>restante</r:resource-adapter-name>
                </r:resource-adapter-binding>
                """
                    .formatted(name));
          }
        });
    String descriptor =
        """
        <jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
                       xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
          <enterprise-beans>%s</enterprise-beans>
          <assembly-descriptor>%s</assembly-descriptor>
        </jboss:ejb-jar>
        """
            .formatted(elements, bindings);
    return ShrinkWrap.create(WebArchive.class, "guarded.war")
        .addPackage(GuardedConsumer.class.getPackage())
        .addAsLibraries(InsideServer.jarOf(InboxGuard.class))
        .addAsWebInfResource(new StringAsset(descriptor), "jboss-ejb3.xml")
        .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml");
  }

  /**
   * @param properties the names and values of its activation properties
   */
  private static String bean(Class<?> type, String... properties) {
    StringBuilder config = new StringBuilder();
    for (int i = 0; i < properties.length; i += 2) {
      config.append(
          """
          <activation-config-property>
            <activation-config-property-name>%s</activation-config-property-name>
            <activation-config-property-value>%s</activation-config-property-value>
          </activation-config-property>
          """
              .formatted(properties[i], properties[i + 1]));
    }
    return """
        <ejb-class>%s</ejb-class><messaging-type>jakarta.jms.MessageListener</messaging-type>
        <activation-config>%s</activation-config>
        """
        .formatted(type.getName(), config);
  }
}
