package io.restante.test.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RawHttp;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that send or read slowly, many more than the server has request threads. */
class SlowClientsIT {

  private static final int CLIENTS = 64;
  private static final int LARGE = 900_000;
  private static final String CREDENTIALS =
      "Authorization: Bearer " + TestServer.adminToken() + "\r\n";

  private final List<RawHttp> clients = new ArrayList<>();
  private TestDomain domain;

  @BeforeEach
  void createDomain() {
    domain = TestDomain.newDomain();
  }

  @AfterEach
  void disconnect() {
    clients.forEach(RawHttp::cut);
  }

  @Test
  void unfinishedRequestsUseNoThread() {
    for (int i = 0; i < CLIENTS; i++) {
      send("POST", "/principals", 1_000, i % 2 == 0 ? "" : CREDENTIALS, "{");
      send(
          "POST",
          "/domains/main/mailboxes/any/envelopes",
          5_000_000,
          CREDENTIALS,
          " ".repeat(LARGE));
    }

    assertOthersAreServed(RestQueue.in(domain, Map.of()));
  }

  @Test
  void refusedRequestIsReadToItsEndBeforeTheAnswer() {
    String body = " ".repeat(LARGE);

    RawHttp client = send("POST", "/principals", 2 * LARGE, "", body);
    client.send(body);

    assertThat(client.readStatus()).isEqualTo(401);
  }

  @Test
  @Tag("slow")
  void unreadResponsesToReceivesUseNoThread() {
    RestQueue queue = RestQueue.in(domain, Map.of("payloadLimitBytes", 1 << 20));
    for (int i = 0; i < CLIENTS; i++) {
      queue.enqueue("m" + i, Map.of("payload", "x".repeat(LARGE))).expect(201);
    }
    String body = "{\"leaseSeconds\":300}";
    for (int i = 0; i < CLIENTS; i++) {
      send("POST", queue.path() + "/receive", body.length(), CREDENTIALS, body);
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> queue.counter("inFlightMessages") == CLIENTS);

    assertOthersAreServed(queue);
  }

  /** All pages together are larger than the memory for responses. */
  @Test
  @Tag("slow")
  void unreadPagesUseNoThreadAndLittleMemory() throws IOException {
    RestMailbox mailbox = domain.mailbox(Map.of("maxEnvelopeBytes", 4 << 20));
    for (int i = 0; i < 3; i++) {
      mailbox.submit("m" + i, new byte[4 << 20]).expect(201);
    }
    for (int i = 0; i < Soak.size(24, CLIENTS); i++) {
      send("GET", mailbox.path() + "/envelopes", 0, CREDENTIALS, "");
    }

    assertOthersAreServed(RestQueue.in(domain, Map.of()));
    assertThat(Files.readString(TestServer.process().serverLog()))
        .doesNotContain("OutOfMemoryError");
  }

  /** HTTP/2 lets a client refuse to read even the smallest response. */
  @Test
  void unreadHttp2ResponsesUseNoThread() {
    RawHttp client = RawHttp.connect(TestServer.baseUri());
    clients.add(client);
    client.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    byte[] initialWindowOfZero = {0, 4, 0, 0, 0, 0};
    client.send(frame(4, 0, 0, initialWindowOfZero));
    for (int i = 0; i < CLIENTS; i++) {
      client.send(frame(1, 0x4 | 0x1, 2 * i + 1, getWithoutCredentials()));
    }

    assertOthersAreServed(RestQueue.in(domain, Map.of()));
  }

  private static byte[] frame(int type, int flags, int stream, byte[] payload) {
    return ByteBuffer.allocate(9 + payload.length)
        .putInt(payload.length << 8 | type)
        .put((byte) flags)
        .putInt(stream)
        .put(payload)
        .array();
  }

  /**
   * Returns a header block: {@code :method GET}, {@code :scheme http}, and a path and authority as
   * text.
   */
  private static byte[] getWithoutCredentials() {
    byte[] path = "/restante/v1/whoami".getBytes(StandardCharsets.US_ASCII);
    byte[] host = "localhost".getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(6 + path.length + host.length)
        .put((byte) 0x82)
        .put((byte) 0x86)
        .put((byte) 0x04)
        .put((byte) path.length)
        .put(path)
        .put((byte) 0x01)
        .put((byte) host.length)
        .put(host)
        .array();
  }

  /** Sends as many requests as there are slow clients. All of them must succeed. */
  private static void assertOthersAreServed(RestQueue queue) {
    IntStream.range(0, CLIENTS).forEach(i -> queue.enqueue("later" + i).expect(201));
    queue.get().expect(200);
  }

  private RawHttp send(String method, String path, int length, String headers, String body) {
    RawHttp client = RawHttp.connectSlowly(TestServer.baseUri());
    clients.add(client);
    return client.send(
        method
            + " /restante/v1"
            + path
            + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
            + headers
            + "Content-Length: "
            + length
            + "\r\n\r\n"
            + body);
  }
}
