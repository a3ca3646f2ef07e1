package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RawHttp;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Receives that the client cancels. No message may be leased to such a client. */
class CancelledReceiveIT {

  private static final int ROUNDS = Soak.size(1, 20);

  /** Fewer than the server allows on one HTTP/2 connection. */
  private static final int RECEIVES = 50;

  private static final String RECEIVE = "{\"leaseSeconds\":300,\"waitSeconds\":20}";

  private final RestQueue queue = RestQueue.in(TestDomain.newDomain(), Map.of());

  @Test
  void noMessageIsLeasedToAClosedConnection() {
    for (int round = 0; round < ROUNDS; round++) {
      closeConnections();
      assertNothingIsLeased();
    }
  }

  @Test
  void noMessageIsLeasedToAResetHttp2Stream() throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      resetStreams();
      assertNothingIsLeased();
    }
  }

  private void closeConnections() {
    List<RawHttp> clients =
        IntStream.range(0, RECEIVES).mapToObj(i -> RawHttp.connect(TestServer.baseUri())).toList();
    for (RawHttp client : clients) {
      client.send(
          "POST /restante/v1%s/receive HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n"
                  .formatted(queue.path(), TestServer.adminToken())
              + "Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                  .formatted(RECEIVE.length(), RECEIVE));
    }

    clients.forEach(RawHttp::close);
  }

  private void resetStreams() throws IOException, InterruptedException {
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
    awaitArrival(client);
    List<CompletableFuture<HttpResponse<Void>>> receives =
        IntStream.range(0, RECEIVES)
            .mapToObj(i -> client.sendAsync(receive(), BodyHandlers.discarding()))
            .toList();
    awaitArrival(client);

    receives.forEach(receive -> receive.cancel(true));
    awaitArrival(client);
  }

  private void assertNothingIsLeased() {
    queue.enqueueAll(IntStream.range(0, RECEIVES).mapToObj(i -> TestDomain.unique("m")).toList());
    int received = 0;
    while (received < RECEIVES) {
      int page = RestQueue.deliveries(queue.receive(Map.of("maxMessages", 100))).size();
      assertThat(page).as("messages after the first %d", received).isPositive();
      received += page;
    }
  }

  /**
   * Waits until the server has received all earlier requests of the connection. HTTP/2 keeps their
   * order.
   */
  private static void awaitArrival(HttpClient client) throws IOException, InterruptedException {
    HttpRequest any = request("/whoami").GET().build();
    HttpResponse<Void> response = client.send(any, BodyHandlers.discarding());
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
  }

  private HttpRequest receive() {
    return request(queue.path() + "/receive")
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(RECEIVE))
        .build();
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(TestServer.baseUri() + path))
        .header("Authorization", "Bearer " + TestServer.adminToken());
  }
}
