package io.restante.test.outbox;

import static io.restante.test.harness.Management.operation;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.TestServer;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings of {@code 70-messaging.cli}, as the running Artemis applies them. */
class MessagingScriptIT {

  private static final String[] BROKER = {"subsystem", "messaging-activemq", "server", "default"};

  @Test
  void messageIsDeliveredUpToFiveTimesWithPauses() {
    ModelNode settings = resolved("jms.queue.restante.ack");

    assertThat(settings.get("max-delivery-attempts").asInt()).isEqualTo(5);
    assertThat(settings.get("redelivery-delay").asLong()).isEqualTo(1_000);
    assertThat(settings.get("redelivery-multiplier").asDouble()).isEqualTo(2);
    assertThat(settings.get("max-redelivery-delay").asLong()).isEqualTo(60_000);
    assertThat(settings.get("dead-letter-address").asString()).isEqualTo("jms.queue.restante.dlq");
    assertThat(settings.get("expiry-address").asString()).isEqualTo("jms.queue.restante.expiry");
    assertThat(settings.get("address-full-policy").asString()).isEqualTo("PAGE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restante.ack",
        "restante.webhook",
        "restante.redrive",
        "restante.dlq",
        "restante.expiry",
        "restante.dlq.ack",
        "restante.dlq.webhook",
        "restante.dlq.inbox",
        "restante.dlq.queue",
        "restante.dlq.group"
      })
  void queueIsDurableAndHasItsAddress(String name) {
    BrokerQueue queue = new BrokerQueue(name);

    assertThat(queue.read("durable").asBoolean()).isTrue();
    assertThat(queue.read("queue-address").asString()).isEqualTo("jms.queue." + name);
  }

  /** Returns the settings that apply to an address, combined from all matching address-settings. */
  private static ModelNode resolved(String address) {
    ModelNode resolve = operation("resolve-address-setting", BROKER);
    resolve.get("activemq-address").set(address);
    return TestServer.management().execute(resolve);
  }
}
