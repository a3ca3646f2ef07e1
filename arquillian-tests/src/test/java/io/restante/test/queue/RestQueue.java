package io.restante.test.queue;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.Lease;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A queue that one caller uses over REST. Immutable. */
public final class RestQueue extends RestLeases<RestQueue, RestQueue.Given> {

  private RestQueue(RestClient caller, String domain, String name) {
    super(caller, domain, name);
  }

  /** Creates a queue with this policy. The caller is the administrator. */
  public static RestQueue in(TestDomain domain, Map<String, ?> policy) {
    RestQueue queue = named(domain, TestDomain.unique("queue"));
    queue.put(policy).expect(201);
    return queue;
  }

  /** Returns a queue, which may not exist. The caller is the administrator. */
  public static RestQueue named(TestDomain domain, String name) {
    return new RestQueue(domain.admin(), domain.domain(), name);
  }

  /** Returns a queue in a domain that no test has created. */
  public static RestQueue named(RestClient caller, String domain, String name) {
    return new RestQueue(caller, domain, name);
  }

  @Override
  public RestQueue as(RestClient other) {
    return new RestQueue(other, domain, name);
  }

  @Override
  public String resource() {
    return "queues/" + name;
  }

  /** Sends a message with a small payload. */
  public Reply enqueue(String messageId) {
    return enqueue(messageId, Map.of());
  }

  /** Sends a message with more fields. They may replace the payload. */
  public Reply enqueue(String messageId, Map<String, ?> fields) {
    return caller.post(path() + "/messages", message(messageId, fields));
  }

  public Reply enqueueOrdered(String messageId, String orderingKey) {
    return enqueue(messageId, Map.of("orderingKey", orderingKey));
  }

  /** Returns a message for the body of a request. */
  public static Map<String, Object> message(String messageId, Map<String, ?> fields) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("messageId", messageId);
    body.put("payload", Map.of("of", messageId));
    body.putAll(fields);
    return body;
  }

  /** Sends up to 100 messages with small payloads in one request. */
  public Reply enqueueBatch(List<String> messageIds) {
    List<Map<String, Object>> items =
        messageIds.stream().map(id -> message(id, Map.of("queue", name))).toList();
    return caller.post("/domains/" + domain + "/messages", Map.of("items", items));
  }

  /** Sends messages with small payloads, 100 in a request. */
  public void enqueueAll(List<String> messageIds) {
    for (int from = 0; from < messageIds.size(); from += 100) {
      List<String> batch = messageIds.subList(from, Math.min(messageIds.size(), from + 100));
      JsonNode answers = enqueueBatch(batch).expect(200).json().path("items");
      answers.forEach(
          answer -> {
            if (answer.path("status").asInt() != 201) {
              throw new AssertionError("The message was not sent: " + answer);
            }
          });
    }
  }

  /** Leases at most one message, for 30 seconds. */
  public Reply receive() {
    return receive(Map.of());
  }

  @Override
  public List<Given> deliveriesOf(Reply reply) {
    return deliveries(reply);
  }

  /** Returns the deliveries of an answer. */
  public static List<Given> deliveries(Reply reply) {
    List<Given> given = new ArrayList<>();
    reply.expect(200).json().path("deliveries").forEach(json -> given.add(Given.of(json)));
    return given;
  }

  /** Receives and acknowledges all messages. Returns their ids in order. */
  public List<String> drain() {
    List<String> ids = new ArrayList<>();
    while (true) {
      List<Given> page = deliveries(receive(Map.of("maxMessages", 100)));
      if (page.isEmpty()) {
        return ids;
      }
      page.forEach(delivery -> ids.add(delivery.messageId()));
      settle("ack", page.toArray(Given[]::new)).expect(200);
    }
  }

  public Reply inspect(String messageId) {
    return caller.get(path() + "/messages/" + messageId);
  }

  public String state(String messageId) {
    return inspect(messageId).expect(200).text("state");
  }

  /** Redrives, cancels or parks a message in its present version. */
  public Reply act(String what, String messageId) {
    return caller.post(
        path() + "/messages/" + messageId + "/" + what, withVersion(messageId, Map.of()));
  }

  /** Parks all ready messages with a final nack. */
  public void parkAll() {
    for (List<Given> page = deliveries(receive(Map.of("maxMessages", 100)));
        !page.isEmpty();
        page = deliveries(receive(Map.of("maxMessages", 100)))) {
      settle("nack", page.stream().map(Given::token).toList(), Map.of("final", true)).expect(200);
    }
  }

  /** Returns fields with the version of a message, for a change. */
  public Map<String, Object> withVersion(String messageId, Map<String, ?> fields) {
    JsonNode message = inspect(messageId).expect(200).json();
    Map<String, Object> all = new HashMap<>(fields);
    all.put("expectedStateVersion", message.path("stateVersion").asLong());
    all.put("expectedGeneration", message.path("generation").asInt());
    return all;
  }

  public Reply payload(String messageId) {
    return caller.get(path() + "/messages/" + messageId + "/payload");
  }

  public Reply startRedrive(Map<String, ?> fields) {
    return caller.post(path() + "/dead-letters/redrive", fields);
  }

  public JsonNode redrive(String jobId) {
    return caller.get(path() + "/dead-letters/redrive/" + jobId).expect(200).json();
  }

  /** Waits for the end of a redrive job, and returns it. */
  public JsonNode awaitRedrive(String jobId) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> redrive(jobId), job -> job.path("state").asText().equals("DONE"));
  }

  /** A delivery that a consumer has received. */
  public record Given(
      String messageId,
      JsonNode payload,
      String token,
      long fence,
      int attempt,
      String leaseUntil,
      int generation)
      implements Lease {

    @Override
    public String id() {
      return messageId;
    }

    static Given of(JsonNode json) {
      return new Given(
          json.path("messageId").asText(),
          json.path("payload"),
          json.path("token").asText(),
          json.path("fence").asLong(),
          json.path("attempt").asInt(),
          json.path("leaseUntil").asText(),
          json.path("generation").asInt());
    }
  }
}
