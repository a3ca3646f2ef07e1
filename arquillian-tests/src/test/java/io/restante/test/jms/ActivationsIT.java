package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.JmsServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.jms.portable.Drain;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.Asset;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The activation properties of beans: their sources, their principals, and their errors. */
@OnJmsServer
class ActivationsIT {
  private static final String TOPIC = "destinationType=jakarta.jms.Topic";
  private static final Asset ON_ARTEMIS =
      new StringAsset(
          """
          <jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
                         xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
            <assembly-descriptor>
              <r:resource-adapter-binding>
                <ejb-name>*</ejb-name>
                <r:resource-adapter-name>activemq-ra</r:resource-adapter-name>
              </r:resource-adapter-binding>
            </assembly-descriptor>
          </jboss:ejb-jar>
          """);

  private final OwnServer own = JmsServer.running();
  private final Application application = Application.on(own);
  private final RestClient admin = own.admin(0);
  private final String topic = "/domains/main/topics/" + application.name();

  @AfterEach
  void undeploy() {
    application.close();
  }

  @ParameterizedTest
  @CsvSource({
    "maxSession=many, maxSession",
    "destination=/mailboxes/receipts, cannot receive from a mailbox",
    "destination=news.#, no wildcards",
    "destinationType=jakarta.jms.Mailbox, destinationType",
    "messageSelector=region =, selector is malformed"
  })
  void wrongPropertyFailsTheDeploymentAndIsNamed(String property, String cause) {
    assertThatThrownBy(() -> application.bean(property).deploy()).hasMessageContaining(cause);
  }

  @Test
  void beanWithoutAGrantSaysSoAndBeginsWhenItHasOne() {
    TestDomain domain = TestDomain.newDomain(admin);
    TestPrincipal principal = domain.principal();
    String user = admin.get("/principals/" + principal.id()).expect(200).text("name");
    RestQueue queue = RestQueue.in(domain, Map.of());
    String text = application.text("granted");
    queue.enqueue(text, Application.body(text)).expect(201);

    application.bean("destination=" + queue.path(), "user=" + user).deploy();

    patiently()
        .until(() -> application.listed().path("lastError").asText().contains("queue:consume"));
    assertThat(queue.state(text)).isEqualTo("READY");
    domain.replaceGrants(principal, domain.grant("queue:consume", "queues/*"));
    patiently().until(() -> queue.state(text).equals("ACKED"));
    assertThat(application.rows()).containsExactly(text);
  }

  @Test
  void messageWithProtectedPartsWaitsUntilItsBeanHasTheGrant() {
    TestDomain domain = TestDomain.newDomain(admin);
    TestPrincipal principal = domain.principalWith("queue:consume");
    String user = admin.get("/principals/" + principal.id()).expect(200).text("name");
    RestQueue queue = RestQueue.in(domain, Map.of());
    application.bean("destination=" + queue.path(), "user=" + user).deploy();
    String text = application.text("complete");

    queue.put(Map.of("protected", Map.of("headers", List.of("pin")))).expect(200);
    queue.enqueue(text, Application.body(text)).expect(201);

    patiently()
        .until(() -> application.listed().has("lastError") || !application.calls().isEmpty());
    assertThat(application.listed().path("lastError").asText()).contains("protected:read");
    assertThat(queue.state(text)).isEqualTo("READY");
    domain.replaceGrants(
        principal, domain.grant("queue:consume", "*"), domain.grant("protected:read", "*"));
    patiently().until(() -> queue.state(text).equals("ACKED"));
    assertThat(application.calls()).containsExactly(text + " attempt 1");
  }

  @Test
  void beanThatAcceptsRedactedMessagesNeedsNoGrant() {
    application.source().put(Map.of("protected", Map.of("headers", List.of("pin")))).expect(201);
    application.bean("destination=" + application.name() + "?complete=false").deploy();

    String text = application.send("redacted");

    application.awaitState(text, "ACKED");
    assertThat(application.rows()).containsExactly(text);
  }

  @Test
  void beanThatMayGetNothingSaysWhy() {
    application.bean(TOPIC, "connectionFactoryLookup=java:/RemoteJmsXA").deploy();

    assertThat(application.listed().path("lastError").asText()).contains("another broker");
  }

  @Test
  void beanOnDlqSaysSoUntilDeadLettersGoThere() {
    TestDomain domain = TestDomain.newDomain(admin);
    application
        .bean(
            "destination=" + RestQueue.named(domain, "DLQ").path(),
            "user=" + admin.get("/whoami").text("name"))
        .deploy();
    patiently().until(() -> application.listed().has("source"));
    assertThat(application.listed().path("lastError").asText()).contains("deadLetterQueue");

    RestQueue.in(domain, Map.of("deadLetterQueue", "DLQ"));

    assertThat(application.listed().has("lastError")).isFalse();
  }

  @Test
  void lastPartOfAnUnboundDestinationIsItsNameUntilItIsBound() {
    String last = TestDomain.unique("last");
    application.bean("destination=queue/" + last).deploy();
    patiently()
        .until(() -> application.listed().path("source").asText().endsWith("/queues/" + last));

    defineInArtemis("java:/queue/" + last);

    patiently()
        .until(() -> application.listed().path("source").asText().endsWith(application.name()));
    application.awaitState(application.send("bound"), "ACKED");
  }

  @Test
  void debugLinesFollowAMessage() {
    String[] logger = {"subsystem", "logging", "logger", "io.restante.jms.bean"};
    ServerLog log = ServerLog.fromNow(own);
    application.bean().deploy().manage("add", logger);
    try {
      String id = application.send("followed");

      patiently()
          .untilAsserted(
              () ->
                  assertThat(String.join("\n", log.lines()))
                      .containsSubsequence(
                          id + " is leased",
                          id + " is passed",
                          id + " has returned",
                          id + " is acknowledged on the path"));
    } finally {
      application.manage("remove", logger);
    }
  }

  @Test
  void beanWaitsForItsJndiName() {
    String name = "java:/jms/queue/" + application.name();
    application.bean("destinationLookup=" + name).deploy();
    patiently()
        .until(
            () -> application.listed().path("lastError").asText().contains(name + " is not bound"));

    defineInArtemis(name);

    patiently().until(() -> application.listed().has("source"));
    application.awaitState(application.send("bound"), "ACKED");
  }

  @Test
  void messagesThatWereLeftInArtemisCauseAWarningAndABeanOnArtemisCanPassThemOn() {
    ServerLog log = ServerLog.fromNow(own);
    defineInArtemis("java:/jms/queue/legacy");
    String text = application.text("old");
    try (Application sender = Application.on(own).bean().deploy()) {
      assertThat(sender.control("/artemis?text=" + text + "&name=" + application.name()))
          .containsExactly("SENT");
    }

    application.bean().deploy();

    patiently()
        .until(
            () ->
                log.lines().stream()
                    .anyMatch(
                        line ->
                            line.contains(application.name())
                                && line.contains("of Artemis has messages")));
    try (Management management = own.management(0)) {
      management.deploy(
          ShrinkWrap.create(WebArchive.class, "drain.war")
              .addClass(Drain.class)
              .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
              .addAsWebInfResource(ON_ARTEMIS, "jboss-ejb3.xml"));
      patiently().until(application::rows, List.of(text)::equals);
      management.remove("drain.war");
    }
  }

  @Test
  void durableSubscriptionGetsTheEventsOfItsAbsence() {
    application
        .bean(TOPIC, "subscriptionDurability=Durable", "clientId=shop", "subscriptionName=billing")
        .deploy();
    application.close();
    admin.get(topic + "/groups/shop.billing").expect(200);

    String text = publish("absent");
    application.deploy();

    patiently().until(application::rows, List.of(text)::equals);
  }

  @Test
  void otherSubscriptionHasAGroupOnlyWhileItsBeanIsActive() {
    application.bean(TOPIC).deploy();
    String text = publish("present");
    patiently().until(application::rows, List.of(text)::equals);
    assertThat(admin.get(topic + "/groups").text("total")).isEqualTo("1");

    application.close();

    patiently().until(() -> admin.get(topic + "/groups").text("total").equals("0"));
  }

  @Test
  void exampleBooksAnOrderAndLeavesNothingOfAFailedOne() {
    try (Management management = own.management(0)) {
      management.deploy(Example.archive());
      RestClient example = RestClient.at(own.rootUri(0).resolve("/example"));
      RestQueue orders = RestQueue.named(admin, "main", "orders");

      example.post("/orders/unicorn", null).expect(204);
      example.post("/orders/lamp", null).expect(204);

      patiently()
          .until(
              () ->
                  orders.counter("deadLetterMessages") == 1
                      && orders.counter("storedMessages") == 1);
      assertThat(example.get("/bookings").text()).matches("[0-9]+ lamp\n");
      assertThat(
              RestQueue.deliveries(
                  RestQueue.named(admin, "main", "confirmations")
                      .receive(Map.of("maxMessages", 9))))
          .extracting(confirmation -> confirmation.payload().asText())
          .containsExactly("Booked: lamp");
      management.remove("example.war");
    }
  }

  private String publish(String words) {
    String text = application.text(words);
    admin.post(topic + "/events", RestTopic.event(text, Application.body(text))).expect(201);
    return text;
  }

  private void defineInArtemis(String jndiName) {
    ModelNode add = Management.onArtemis("add", "jms-queue", application.name());
    add.get("entries").add(jndiName);
    try (Management management = own.management(0)) {
      management.execute(add);
    }
  }
}
