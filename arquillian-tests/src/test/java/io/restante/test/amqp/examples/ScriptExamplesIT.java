package io.restante.test.amqp.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.Program;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue.Given;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the programs for Qpid Proton and rhea. Needs Debian's {@code python3-qpid-proton}, and the
 * libraries that {@code .ci/client-tools} installs.
 */
@Tag("system")
class ScriptExamplesIT {
  private static final Path ROOT = Path.of("..").toAbsolutePath();

  private final Shop shop = new Shop();
  @TempDir Path directory;

  enum Client {
    /** Only Debian's Python finds Debian's packages. */
    PROTON_OVER_TCP("/usr/bin/python3", "ship_order.py"),
    RHEA_OVER_TCP("node", "ship-order.mjs"),
    RHEA_OVER_WEBSOCKET("node", "ship-order.mjs");

    private final String interpreter;
    private final String file;

    Client(String interpreter, String file) {
      this.interpreter = interpreter;
      this.file = file;
    }

    String url() {
      return this == RHEA_OVER_WEBSOCKET
          ? "ws://127.0.0.1:" + Shop.httpPort() + "/restante/amqp"
          : "amqp://127.0.0.1:" + TestServer.amqpPort();
    }
  }

  private record Result(int exitCode, String output) {}

  @ParameterizedTest
  @EnumSource
  void orderInJsonIsAcceptedAndItsShipmentIsAMap(Client client) throws Exception {
    order("order-17");
    order("order-18");

    Result result = run(client);

    assertThat(result).isEqualTo(new Result(0, "Shipped order-17\n"));
    Given shipment = shop.shipping.take();
    assertThat(shipment.messageId()).isEqualTo("ship-order-17");
    assertThat(shipment.payload()).hasToString("{\"item\":\"Lämpchen\",\"parcels\":1}");
    Shop.patiently().until(() -> shop.orders.state("order-17").equals("ACKED"));
    Shop.patiently().until(() -> shop.orders.state("order-18").equals("READY"));
    assertThat(shop.orders.take().attempt()).as("attempt of the next order").isOne();
  }

  @ParameterizedTest
  @EnumSource
  void orderStaysIfItsShipmentIsRejected(Client client) throws Exception {
    shop.shipping.delete(false);
    shop.shipping.put(Map.of("maxStoredMessages", 1)).expect(201);
    shop.shipping.enqueue("earlier").expect(201);
    order("order-17");

    Result result = run(client);

    assertThat(result.exitCode()).as(result.output()).isOne();
    Shop.patiently().until(() -> shop.orders.state("order-17").equals("READY"));
    assertThat(shop.shipping.counter("storedMessages")).isOne();
  }

  private void order(String id) {
    shop.orders.enqueue(id, Map.of("payload", Map.of("item", "Lämpchen"))).expect(201);
  }

  private Result run(Client client) throws IOException, InterruptedException {
    Path program =
        Files.copy(
            ROOT.resolve("docs/workers").resolve(client.file), directory.resolve(client.file));
    assertThat(ROOT.resolve("docs/guides/amqp-clients.md"))
        .content()
        .contains(Files.readString(program));
    Path modules = directory.resolve("node_modules");
    Files.createSymbolicLink(modules, ROOT.resolve(".ci/lint/node_modules"));
    try {
      Program script =
          Program.of(client.interpreter, program.toString(), client.url())
              .arguments(shop.orders.path(), shop.shipping.path())
              .variable("RESTANTE_TOKEN", shop.token)
              .limit(Duration.ofMinutes(1))
              .start();
      return new Result(script.awaitEnd(), script.output());
    } finally {
      Files.delete(modules);
    }
  }
}
