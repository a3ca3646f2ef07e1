package io.restante.bench.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.IntFunction;

/** A fleet with a forward: devices submit to the backend, which consumes a queue with order. */
final class ForwardedFleet implements BackendLoad {
  static final String MAILBOX = "uplink-";

  private static final String QUEUE = "uplink";
  private static final int MAILBOXES = BenchForm.number("bench.forwards", 1);

  private final Fleet fleet;
  private final int devices;
  private final QueueConsumers consumers;

  /**
   * @param devices how many of the first devices submit
   */
  ForwardedFleet(Fleet fleet, int devices) {
    this.fleet = fleet;
    this.devices = devices;
    fleet.servers().queues().makeStrict(QUEUE);
    RestSystem rest = fleet.servers().rest();
    rest.makeMailboxes(MAILBOX, MAILBOXES);
    rest.changeMailboxes(MAILBOX, 0, MAILBOXES, "{\"retention\":\"UNTIL_FINALIZED\"}");
    rest.forward(MAILBOX, MAILBOXES, QUEUE);
    consumers = new QueueConsumers(fleet.servers().queues(), QUEUE, ForwardedFleet::envelopeId);
  }

  @Override
  public QueueConsumers.Round round(Function<IntFunction<Client>, Load> pace) {
    return consumers.round(() -> consumers.sendersStopped(pace.apply(_ -> sender())));
  }

  private Client sender() {
    RestSystem rest = fleet.servers().rest();
    HttpConnection connection = new HttpConnection(fleet.nodes().get(0), null).withRetries();
    return Client.of(
        () -> {
          int device = ThreadLocalRandom.current().nextInt(devices);
          String id = consumers.expect(RestSystem.newId());
          connection.useToken(StoredDevices.token(device));
          rest.submit(connection, MAILBOX + device % MAILBOXES, id);
          return 1;
        },
        connection::close);
  }

  private static String envelopeId(JsonNode delivery) {
    if (!delivery.hasNonNull("verifiedSender")) {
      throw new IllegalStateException("A forwarded message has no verified sender: " + delivery);
    }
    return delivery.required("headers").required("restanteEnvelopeId").asText();
  }
}
