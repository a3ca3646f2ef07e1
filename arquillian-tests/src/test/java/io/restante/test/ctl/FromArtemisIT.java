package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Management;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.Application;
import io.restante.test.jms.portable.Greetings;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check reads WildFly's own files, and its definitions do what the address settings said. */
@Tag("slow")
class FromArtemisIT {
  private static final String SETTINGS =
      """
      <address-setting name="jms.queue.Greetings.#" max-delivery-attempts="9"/>
      <address-setting name="jms.queue.GreetingsQueue" max-delivery-attempts="${tries:2}" redelivery-delay="60000"/>
      <address-setting name="jms.queue.prices.*" expiry-delay="30000" last-value-queue="true"
          max-size-bytes="100" address-full-policy="FAIL"/>
      <address-setting name="jms.topic.#" max-delivery-attempts="1"/>
      <jms-queue name="prices.eu" entries="java:/prices"/>
      """;

  private final TestDomain domain = TestDomain.newDomain();
  @TempDir Path directory;

  /** Only its class file is read. */
  @MessageDriven(
      activationConfig = {
        @ActivationConfigProperty(
            propertyName = "destinationLookup",
            propertyValue = "topic/greetings"),
        @ActivationConfigProperty(
            propertyName = "subscriptionDurability",
            propertyValue = "Durable"),
        @ActivationConfigProperty(propertyName = "clientID", propertyValue = "shop"),
        @ActivationConfigProperty(propertyName = "subscriptionName", propertyValue = "billing")
      })
  static final class Subscriber {
    Object all(JMSContext jms) {
      return jms.createTopic("news.*");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"standalone-full.xml", "standalone-full-ha.xml"})
  void stockFileHasNoProblemAlsoAsWindowsSavesIt(String name) throws IOException {
    Ctl ctl = Ctl.in(directory);
    Files.writeString(directory.resolve(name), stock(name));
    String result = ctl.ok("from-artemis --json " + name);
    Files.writeString(
        directory.resolve(name),
        "\uFEFF" + stock(name).replace("\n", "\r\n"),
        StandardCharsets.UTF_16LE);

    assertThat(ctl.ok("from-artemis --json -o restante.yaml " + name))
        .isEqualTo(result)
        .contains("decision-table h2", "java:/ConnectionFactory");
    apply();
    RestQueue.named(domain, "ExpiryQueue").get().expect(200);
  }

  @Test
  void destinationsBehaveAsTheirAddressSettingsSaid() throws IOException {
    Files.writeString(
        directory.resolve("server.xml"),
        stock("standalone-full.xml")
            .replace("<jms-queue name=\"DLQ\"", SETTINGS + "<jms-queue name=\"DLQ\""));
    ShrinkWrap.create(WebArchive.class)
        .addClasses(Greetings.class, Subscriber.class)
        .as(ZipExporter.class)
        .exportTo(directory.resolve("shop.war").toFile());
    assertThat(
            Ctl.in(directory)
                .run("from-artemis server.xml shop.war -o restante.yaml")
                .expect(1)
                .out())
        .containsOnlyOnce("PROBLEM")
        .contains("the wildcard news.*");
    apply();
    RestQueue greetings = RestQueue.named(domain, "GreetingsQueue");
    RestQueue prices = RestQueue.named(domain, "prices.eu");
    RestGroup billing = RestGroup.named(RestTopic.named(domain, "GreetingsTopic"), "shop.billing");

    greetings.enqueue("fails").expect(201);
    assertThat(greetings.result("nack", greetings.take())).isEqualTo("SCHEDULED");
    prices.enqueue("expires", Map.of("payload", "x".repeat(90))).expect(201);
    prices.enqueue("beyond").expect(429);
    TestServer.advanceClock(Duration.ofSeconds(61));
    greetings.result("nack", greetings.take());
    billing.publish("fails");
    billing.result("nack", billing.take());

    assertThat(prices.get().text("lastValue")).isEqualTo("true");
    RestQueue.named(domain, "ExpiryQueue").take(Map.of("waitSeconds", 20));
    Application.patiently()
        .until(() -> RestQueue.named(domain, "DLQ").counter("storedMessages") == 2);
  }

  @Test
  void messagesOfOneGroupRunOneAfterAnother() throws IOException {
    Files.writeString(
        directory.resolve("server.xml"),
        stock("standalone-full.xml")
            .replace(
                "<jms-queue name=\"DLQ\"", "<jms-queue name=\"orders\"/><jms-queue name=\"DLQ\""));
    Ctl.in(directory).ok("from-artemis server.xml -o restante.yaml");
    apply();
    RestQueue orders = RestQueue.named(domain, "orders");

    orders.enqueue("first", Map.of("orderingKey", "group")).expect(201);
    orders.enqueue("second", Map.of("orderingKey", "group")).expect(201);
    orders.enqueue("free").expect(201);

    assertThat(orders.receive(Map.of("maxMessages", 3)).json().findValuesAsText("messageId"))
        .containsExactly("first", "free");
  }

  @Test
  void failedOrderComesBackFromItsRetryQueue() throws IOException {
    String loop =
        """
        <address-setting name="jms.queue.orders" dead-letter-address="jms.queue.retry" max-delivery-attempts="1"/>
        <address-setting name="jms.queue.retry" expiry-address="jms.queue.orders" expiry-delay="1000"/>
        """;
    Files.writeString(
        directory.resolve("server.xml"),
        stock("standalone-full.xml")
            .replace("<jms-queue name=\"DLQ\"", loop + "<jms-queue name=\"DLQ\""));
    Ctl.in(directory).ok("from-artemis server.xml -o restante.yaml");
    apply();
    RestQueue orders = RestQueue.named(domain, "orders");
    orders.enqueue("order").expect(201);

    orders.result("nack", orders.take());
    orders.result("nack", orders.take(Map.of("waitSeconds", 20)));

    assertThat(orders.take(Map.of("waitSeconds", 20)).payload().path("of").asText())
        .isEqualTo("order");
  }

  /** The definitions go to the domain of this test. */
  private void apply() throws IOException {
    Path file = directory.resolve("restante.yaml");
    Files.writeString(file, Files.readString(file).replace(" main:", " " + domain.domain() + ":"));
    Ctl.of(domain, directory).ok("apply restante.yaml");
    Ctl.of(domain, directory).ok("diff restante.yaml");
  }

  private static String stock(String name) throws IOException {
    ModelNode read = Management.operation("read-attribute", "core-service", "server-environment");
    read.get("name").set("home-dir");
    return Files.readString(
        Path.of(
            TestServer.management().execute(read).asString(), "standalone/configuration", name));
  }
}
