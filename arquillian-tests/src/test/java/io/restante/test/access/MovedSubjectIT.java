package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.AmqpClient;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A subject moves to another principal, while its JWT has streams, long polls and a connection. */
@Tag("slow")
class MovedSubjectIT {
  private static final String LATE = "too-late";

  private final TestDomain domain = TestDomain.newDomain();
  private final String subject = TestDomain.unique("user");
  private final TestPrincipal former =
      domain.principalWith("mailbox:receive", "topic:read", "queue:consume");
  private final TestPrincipal next = domain.principal();
  private final RestMailbox mailbox = domain.mailbox();
  private final RestTopic topic = RestTopic.in(domain, Map.of());
  private final RestQueue polled = RestQueue.in(domain, Map.of());
  private final RestQueue linked = RestQueue.in(domain, Map.of());

  @Test
  void waitsOfTheFormerPrincipalEndWithoutContent(@TempDir Path directory) {
    try (IdentityProvider provider = new IdentityProvider(directory)) {
      provider.introduce();
      bind(former);
      String token = provider.token("ec", subject);
      RestClient user = RestClient.as(token);
      linked.enqueue("early").expect(201);
      try (EventStream mail = open(mailbox.path() + "/events?content=true", token);
          EventStream events = open(topic.path() + "/stream", token);
          AmqpClient amqp = new AmqpClient(token)) {
        amqp.hold(linked);
        List<CompletableFuture<Reply>> polls =
            List.of(
                user.sendAsync("GET", mailbox.path() + "/envelopes?waitSeconds=25", null),
                topic.as(user).readAsync("waitSeconds=25"),
                polled.as(user).receiveAsync(Map.of("waitSeconds", 25)));
        user.get("/whoami").expect(200);

        moveSubject();
        mailbox.submit(LATE).expect(201);
        topic.publish(LATE).expect(201);
        polled.enqueue(LATE).expect(201);
        linked.enqueue(LATE).expect(201);

        assertThat(user.get("/whoami").expect(200).text("principalId")).isEqualTo(next.id());
        // A poll that is slow to arrive belongs to the next principal, which has no grant.
        assertThat(polls).map(poll -> poll.join().status()).isSubsetOf(401, 404);
        assertThat(mail.awaitReason()).isEqualTo("UNAUTHENTICATED");
        events.awaitEnd();
        assertThat(mail.lines().toString() + events.lines()).doesNotContain(LATE);
        await()
            .atMost(Duration.ofSeconds(20))
            .untilAsserted(() -> assertThat(amqp.failure()).contains("revoked or expired"));
        assertThat(linked.inspect(LATE).expect(200).json().path("attempts").asInt(-1)).isZero();
      }
    }
  }

  /** No check may find the subject between its two principals, where it is unknown. */
  private void moveSubject() {
    Rows.change("UPDATE principal SET subject = NULL WHERE principal_id = ?", former.id());
    bind(next);
    domain.admin().delete("/principals/" + former.id() + "/subject").expect(204);
  }

  private void bind(TestPrincipal principal) {
    domain
        .admin()
        .put("/principals/" + principal.id() + "/subject", Map.of("subject", subject))
        .expect(200);
  }

  private static EventStream open(String path, String token) {
    EventStream stream =
        EventStream.open(HttpRequest.newBuilder(URI.create(TestServer.baseUri() + path)), token);
    assertThat(stream.status()).as(path).isEqualTo(200);
    return stream;
  }
}
