package io.restante.bench.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Texts;
import java.net.URI;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Enrols devices with random names and with tokens, in batches. Fails unless each one is new. */
record SignUpService(URI node, String token) {
  private static final int CLIENTS = 4;
  private static final int BATCH = 100;
  private static final String PATH = "/restante/v1/domains/main/devices";

  Load enrol(int devices) {
    AtomicInteger left = new AtomicInteger(devices);
    return Load.untilDone(CLIENTS, i -> client(left));
  }

  private Client client(AtomicInteger left) {
    HttpConnection connection = new HttpConnection(node, token).withRetries();
    return Client.of(
        () -> {
          int size = Math.min(BATCH, left.getAndAdd(-BATCH));
          return size > 0 ? enrolBatch(connection, size) : Client.NOTHING_LEFT;
        },
        connection::close);
  }

  private int enrolBatch(HttpConnection connection, int size) {
    String items =
        Stream.generate(UUID::randomUUID)
            .limit(size)
            .map(name -> "{\"name\":\"" + name + "\",\"submitTo\":[\"*\"],\"issueToken\":true}")
            .collect(Collectors.joining(",", "{\"items\":[", "]}"));
    connection.useToken(token);
    connection.expect(200, "POST", PATH, "application/json", Texts.ascii(items));
    JsonNode results = RestSystem.parse(connection.body()).required("items");
    for (JsonNode result : results) {
      if (result.path("status").asInt() != 201 || !result.path("device").has("token")) {
        throw new IllegalStateException("A device was not enrolled with a token: " + result);
      }
    }
    requireUsable(connection, results.required(size - 1).path("device"));
    return size;
  }

  private static void requireUsable(HttpConnection connection, JsonNode device) {
    connection.useToken(device.path("token").asText());
    RestSystem.pullAndAcknowledge(connection, device.path("name").asText(), 1, id -> {});
  }
}
