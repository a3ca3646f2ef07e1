package io.restante.test.route;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import java.util.List;
import java.util.Map;

/** The requests for queues. */
public final class QueueCalls {
  private static final String QUEUE = "/restante/v1/domains/{domain}/queues/{queue}";
  private static final String QUEUES = "queue:manage";
  private static final String ENQUEUE = "queue:enqueue";
  private static final String CONSUME = "queue:consume";
  private static final String INSPECT = "queue:inspect";
  private static final String REDRIVE = "deadletter:redrive";
  private static final String TRANSFER = "transfer:operate";
  private static final String TOKENS = "{\"items\":[{\"token\":\"none\"}]}";
  private static final String SEEN =
      "{\"expectedStateVersion\":{version},\"expectedGeneration\":1}";

  public static final String PUSH = "{\"url\":\"http://127.0.0.1:9/\"}";

  static final List<Sample> SAMPLES =
      List.of(
          new Sample("GET", "/restante/v1/domains/{domain}/queues", QUEUES, null),
          new Sample("PUT", QUEUE, QUEUES, "{\"maxAttempts\":3}"),
          new Sample("GET", QUEUE, QUEUES, null),
          new Sample("DELETE", QUEUE, QUEUES, null),
          new Sample("POST", QUEUE + "/pause", QUEUES, null),
          new Sample("POST", QUEUE + "/resume", QUEUES, null),
          new Sample("POST", QUEUE + "/purge", QUEUES, "{\"before\":\"2026-01-01T00:00:00Z\"}"),
          new Sample(
              "POST", QUEUE + "/messages", ENQUEUE, "{\"messageId\":\"single\",\"payload\":{}}"),
          new Sample(
              "POST",
              "/restante/v1/domains/{domain}/messages",
              ENQUEUE,
              "{\"items\":[{\"queue\":\"{queue}\",\"messageId\":\"batch\",\"payload\":1}]}"),
          new Sample("POST", QUEUE + "/receive", CONSUME, "{}"),
          new Sample(
              "POST",
              "/restante/v1/domains/{domain}/receive",
              CONSUME,
              "{\"requestId\":\"r0\",\"lanes\":[{\"queue\":\"{queue}\",\"requestId\":\"r1\"}]}"),
          new Sample("POST", QUEUE + "/deliveries/ack", CONSUME, TOKENS),
          new Sample("POST", QUEUE + "/deliveries/nack", CONSUME, TOKENS),
          new Sample("POST", QUEUE + "/deliveries/renew", CONSUME, TOKENS),
          new Sample("POST", QUEUE + "/deliveries/release", CONSUME, TOKENS),
          new Sample("GET", QUEUE + "/subqueues", INSPECT, null),
          new Sample("GET", QUEUE + "/consumers", QUEUES, null),
          new Sample("GET", QUEUE + "/messages", INSPECT, null),
          new Sample("GET", QUEUE + "/messages/{message}", INSPECT, null),
          new Sample("GET", QUEUE + "/messages/{message}/payload", "queue:read", null),
          new Sample("POST", QUEUE + "/messages/{message}/redrive", REDRIVE, SEEN),
          new Sample("POST", QUEUE + "/messages/{message}/park", REDRIVE, SEEN),
          new Sample("POST", QUEUE + "/messages/{message}/cancel", "queue:cancel", SEEN),
          new Sample(
              "PUT",
              QUEUE + "/forward",
              TRANSFER,
              "{\"domain\":\"{domain}\",\"queue\":\"target\"}"),
          new Sample("GET", QUEUE + "/forward", TRANSFER, null),
          new Sample("DELETE", QUEUE + "/forward", TRANSFER, null),
          new Sample("PUT", QUEUE + "/push", QUEUES, PUSH),
          new Sample("GET", QUEUE + "/push", QUEUES, null),
          new Sample("DELETE", QUEUE + "/push", QUEUES, null),
          new Sample("GET", "/restante/v1/domains/{domain}/pushes", QUEUES, null),
          new Sample("GET", QUEUE + "/dead-letters", "deadletter:read", null),
          new Sample("POST", QUEUE + "/dead-letters/redrive", REDRIVE, "{\"max\":1}"),
          new Sample("GET", "/restante/v1/domains/{domain}/forwards", TRANSFER, null),
          new Sample("GET", "/restante/v1/domains/{domain}/overview", INSPECT, null),
          new Sample("GET", "/restante/v1/domains/{domain}/samples", INSPECT, null),
          new Sample("GET", "/restante/v1/domains/{domain}/dead-letters", "deadletter:read", null),
          new Sample("GET", QUEUE + "/samples", INSPECT, null),
          new Sample("GET", QUEUE + "/dead-letters/redrive", REDRIVE, null),
          new Sample("DELETE", QUEUE + "/dead-letters/redrive/{job}", REDRIVE, null),
          new Sample("GET", QUEUE + "/dead-letters/redrive/{job}", REDRIVE, null));

  private QueueCalls() {}

  /**
   * Creates a queue in which the route succeeds. Returns its name as {@code queue}. If the route is
   * for a message, also returns the {@code version} of the message {@code mail}.
   */
  public static Map<String, String> queueFor(Route route, TestDomain fixture) {
    String act = route.template().substring(route.template().lastIndexOf('/') + 1);
    if (act.equals("forward")) {
      return Map.of("queue", forwarded(fixture).name());
    }
    if (act.equals("push")) {
      RestQueue queue = RestQueue.in(fixture, Map.of());
      fixture.admin().put(queue.path() + "/push", PUSH).expect(201);
      return Map.of("queue", queue.name());
    }
    if (act.equals("{job}")) {
      RestQueue queue = RestQueue.in(fixture, Map.of());
      Reply job = fixture.admin().post(queue.path() + "/dead-letters/redrive", Map.of("max", 1));
      return Map.of("queue", queue.name(), "job", job.expect(202).text("jobId"));
    }
    if (!route.template().contains("{message}")) {
      return Map.of("queue", RestQueue.in(fixture, Map.of()).name());
    }
    RestQueue queue = RestQueue.in(fixture, Map.of("maxAttempts", 1, "maxDeadLetterMessages", 1));
    if (act.equals("park")) {
      queue.enqueue("other").expect(201);
      queue.result("nack", queue.take());
    }
    queue.enqueue("mail").expect(201);
    if (!act.equals("cancel")) {
      queue.result("nack", queue.take());
    }
    if (act.equals("park")) {
      queue.act("cancel", "other").expect(200);
    }
    return Map.of(
        "queue",
        queue.name(),
        "version",
        queue.inspect("mail").json().path("stateVersion").asText());
  }

  /** Deletes all forwards and pushes, so that their statements do not show in other tests. */
  public static void deleteForwards() {
    for (String table : List.of("queue_forward", "mailbox_forward", "push")) {
      if (Rows.count("SELECT COUNT(*) FROM " + table) > 0) {
        Rows.change("DELETE FROM " + table);
      }
    }
  }

  private static RestQueue forwarded(TestDomain fixture) {
    RestQueue source = RestQueue.in(fixture, Map.of());
    fixture.admin().put("/domains/" + fixture.domain() + "/queues/target", Map.of());
    fixture
        .admin()
        .put(source.path() + "/forward", Map.of("domain", fixture.domain(), "queue", "target"))
        .expect(201);
    return source;
  }
}
