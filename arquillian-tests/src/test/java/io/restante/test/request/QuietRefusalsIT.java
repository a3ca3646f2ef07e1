package io.restante.test.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RawHttp;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Refused requests, whose content must appear neither in the answer nor in the log. */
class QuietRefusalsIT {

  private static final String MARK = "rst_Marked-and-never-to-be-seen-again";

  private final TestDomain fixture = TestDomain.newDomain();
  private final RestMailbox mailbox = fixture.mailbox();
  private final RestClient admin = fixture.admin();

  private List<Reply> refusals() {
    String submits = mailbox.path() + "/envelopes";
    mailbox.submit("taken").expect(201);
    List<Reply> replies = new ArrayList<>();
    replies.add(RestClient.as(MARK).get("/whoami"));
    replies.add(RestClient.as(MARK).post(submits, envelope("m", MARK)));
    replies.add(admin.withKey(MARK + " " + MARK).post(submits, envelope("m", "")));
    replies.add(admin.with("If-Match", MARK).put("/principals/p/grants", "{\"grants\":[]}"));
    replies.add(admin.post(submits, envelope("m", MARK)));
    replies.add(admin.post(submits, envelope(MARK + " ", "")));
    replies.add(admin.post(submits, envelope("taken", "TWFya2VkLWFuZC1uZXZlci10by1iZQ==")));
    replies.add(admin.post(submits, "{\"messageId\":\"" + MARK));
    replies.add(admin.post(submits, MARK));
    replies.add(admin.post(submits, "{\"messageId\":\"m\",\"body\":[\"" + MARK + "\"]}"));
    replies.add(
        admin.post(submits, "{\"messageId\":\"m\",\"body\":\"\",\"ttlSeconds\":\"" + MARK + "\"}"));
    replies.add(
        admin.post(submits, Map.of("messageId", "m", "body", "", "contentType", MARK + "\n")));
    replies.add(admin.post("/principals", Map.of("name", MARK + " ", "kind", "DEVICE")));
    replies.add(admin.post("/principals", Map.of("name", "n", "kind", MARK)));
    replies.add(admin.get(submits + "?cursor=" + MARK));
    replies.add(admin.get(submits + "?after=" + MARK));
    replies.add(admin.get(submits + "?limit=" + MARK));
    replies.add(admin.get(submits + "?sender=" + MARK + "%20"));
    replies.add(admin.get("/domains/" + fixture.domain() + "/mailboxes/" + MARK));
    replies.add(admin.get("/domains/" + MARK + "%20/mailboxes/m"));
    replies.add(admin.with("Content-Type", "application/" + MARK).post(submits, "{}"));
    replies.add(admin.with("Accept", "application/" + MARK).get(submits));
    replies.add(admin.get("/" + MARK));
    return replies;
  }

  private static Map<String, String> envelope(String messageId, String body) {
    return Map.of("messageId", messageId, "body", body);
  }

  @Test
  void refusalDoesNotRepeatTheRequest() {
    for (Reply reply : refusals()) {
      assertThat(reply.status()).as(reply.toString()).isBetween(400, 429);
      Refusals.require(reply, reply.status(), reply.code());
      assertThat(reply.text() + reply.headers().map())
          .doesNotContain(MARK)
          .doesNotContain("TWFya2Vk");
    }
  }

  @Test
  void logDoesNotRepeatRefusedRequests() throws IOException {
    refusals();

    assertThat(log())
        .doesNotContain(MARK)
        .doesNotContain("TWFya2Vk")
        .doesNotContain(TestServer.adminToken());
  }

  /** If these requests were logged, callers without a token could fill the disk. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /restante/v1/%FF HTTP/1.1",
        "GET /restante/v1/whoami?%FF=%FF HTTP/1.1",
        "GET /restante/v1/whoami?a=%zz HTTP/1.1",
        "GET /restante/%zz HTTP/1.1",
        "GET /restante/v1/;a=%FF HTTP/1.1",
        "GET /restante/v1/whoami HTTP/1.1\r\nAccept: a",
        "GET /restante/v1/whoami HTTP/1.1\r\nAccept: a/b;q=c",
        "GET /restante/v1/whoami HTTP/1.1\r\nAccept-Language: ;;;",
        "GET /restante/v1/whoami HTTP/1.1\r\nCookie: a=\"b",
        "GET /restante/v1/whoami HTTP/1.1\r\nCookie: $Version=1; \u0001=\u0001; a b=c;;=",
        "GET /restante/v1/whoami HTTP/1.1\r\nIf-Modified-Since: a",
        "GET /restante/openapi?format=a HTTP/1.1\r\nAccept: a",
        "POST /restante/v1/domains HTTP/1.1\r\nContent-Type: a\r\nContent-Length: 0",
        "POST /restante/v1/domains HTTP/1.1\r\nContent-Type: application/json;charset=a",
        "POST /restante/v1/domains HTTP/1.1\r\nContent-Type: multipart/form-data",
        "OPTIONS * HTTP/1.1",
        "CONNECT a:1 HTTP/1.1",
        "TRACE /restante/v1/whoami HTTP/1.1"
      })
  void malformedRequestsWithoutATokenAreNotLogged(String request) {
    ServerLog log = ServerLog.fromNow();

    for (int i = 0; i < 30; i++) {
      try (RawHttp connection = RawHttp.connect(TestServer.rootUri())) {
        connection.send(request + "\r\nHost: localhost\r\nConnection: close\r\n\r\n").readAll();
      }
    }

    assertThat(log.size()).as(String.join("\n", log.lines())).isLessThan(5_000);
  }

  /** The database refuses a repeated message, and all but one of equal names, as duplicate keys. */
  @Test
  void duplicateKeysAreNotLogged() throws IOException {
    RestQueue queue = RestQueue.in(fixture, Map.of());
    String name = MARK + fixture.domain();

    queue.enqueue("m").expect(201);
    queue.enqueue("m").expect(200);
    List<Reply> replies =
        Together.call(8, i -> admin.post("/principals", Map.of("name", name, "kind", "DEVICE")));

    assertThat(replies).filteredOn(reply -> reply.status() == 201).hasSize(1);
    assertThat(log()).doesNotContain("Duplicate entry", MARK);
  }

  private static String log() throws IOException {
    return Files.readString(TestServer.process().serverLog());
  }
}
