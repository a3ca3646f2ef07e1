package io.restante.bench.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.IntFunction;

/** A fleet with reports: the outcome of each envelope becomes a message in a queue. */
final class ReportedFleet implements BackendLoad {
  static final String QUEUE = "outcomes";

  private static final String REPORT_TO = "\"reportTo\":\"" + QUEUE + "\"";

  private final Fleet fleet;
  private final int firstDevice;
  private final QueueConsumers consumers;

  /** Sets {@code OUTCOME} for the connected devices from {@code firstDevice} on, and uses these. */
  ReportedFleet(Fleet fleet, int firstDevice) {
    this.fleet = fleet;
    this.firstDevice = firstDevice;
    fleet.servers().queues().make(QUEUE);
    String outcome = "{\"acknowledgements\":\"OUTCOME\"}";
    fleet.servers().rest().changeMailboxes(StoredDevices.NAME, firstDevice, Fleet.DEVICES, outcome);
    consumers = new QueueConsumers(fleet.servers().queues(), QUEUE, ReportedFleet::envelopeId);
  }

  @Override
  public QueueConsumers.Round round(Function<IntFunction<Client>, Load> pace) {
    return consumers.round(
        () -> fleet.round(() -> consumers.sendersStopped(pace.apply(_ -> sender()))));
  }

  private Client sender() {
    RestSystem rest = fleet.servers().rest();
    HttpConnection connection = fleet.connectAsSender(fleet.nodes().get(0));
    return Client.of(
        () -> {
          int device = ThreadLocalRandom.current().nextInt(firstDevice, Fleet.DEVICES);
          String id = consumers.expect(fleet.deliveries().begin());
          rest.submit(connection, StoredDevices.mailbox(device), id, REPORT_TO);
          return 1;
        },
        connection::close);
  }

  private static String envelopeId(JsonNode delivery) {
    JsonNode report = delivery.required("payload");
    if (!report.path("outcome").asText().equals("ACKNOWLEDGED")) {
      throw new IllegalStateException("An acknowledged envelope has the report " + report);
    }
    return report.required("messageId").asText();
  }
}
