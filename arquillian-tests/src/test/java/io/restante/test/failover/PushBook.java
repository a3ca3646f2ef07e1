package io.restante.test.failover;

import static io.restante.test.failover.Book.decided;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.webhook.WebhookReceiver;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Clients send to a queue with a push, and wait for the call. Each message must reach the endpoint
 * and be acknowledged. A repeated call must be a later attempt.
 */
final class PushBook implements Book, AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The short leases let a message return soon if the answer to its lease was lost. */
  private static final Map<String, ?> POLICY =
      Map.of("maxAttempts", 1_000, "maxLeaseSeconds", 4, "retryBaseMillis", 1, "retryMaxMillis", 1);

  private final WebhookReceiver endpoint = WebhookReceiver.start();
  private final RestQueue queue;
  private final Set<String> sent = ConcurrentHashMap.newKeySet();
  private final Set<String> arrived = ConcurrentHashMap.newKeySet();
  private final Queue<String> attempts = new ConcurrentLinkedQueue<>();

  PushBook(TestDomain domain) {
    endpoint.answering(
        call -> {
          JsonNode message = JSON.readTree(call.getRequestBody());
          String id = message.required("messageId").asText();
          attempts.add(id + " " + message.required("attempt"));
          arrived.add(id);
          call.sendResponseHeaders(204, -1);
        });
    queue = RestQueue.in(domain, POLICY);
    queue.caller().put(queue.path() + "/push", Map.of("url", endpoint.url("/run"))).expect(201);
  }

  @Override
  public void step(RestClient node) {
    String id = UUID.randomUUID().toString();
    Reply reply = decided(() -> queue.as(node).enqueue(id));
    assertThat(reply.status()).as("%s", reply).isIn(200, 201);
    sent.add(id);
    await("the push of " + id).pollInSameThread().atMost(TIMEOUT).until(() -> arrived.contains(id));
  }

  @Override
  public void verify() {
    await().atMost(TIMEOUT).until(() -> queue.counter("storedMessages") == 0);
    assertThat(arrived).isEqualTo(sent);
    assertThat(attempts).doesNotHaveDuplicates();
  }

  @Override
  public void close() {
    endpoint.close();
  }
}
