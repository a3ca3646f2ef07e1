package io.restante.test.commit;

import io.restante.test.queue.RestQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The calls of one transaction of {@link StepServlet}. */
public final class Step {
  private final List<Map<String, Object>> calls = new ArrayList<>();

  /** Returns the usual step: it books a message, replies with its id, and acknowledges it. */
  public static Step answering(RestQueue source, RestQueue.Given message, RestQueue replies) {
    return new Step().row(message.id()).send(replies, message.id()).ack(source, message);
  }

  public Step row(String text) {
    return add(Map.of("call", "row", "text", text));
  }

  public Step send(RestQueue queue, String payload) {
    return send(queue, Map.of("payload", payload));
  }

  /** Sends with the fields of REST. {@code times} repeats the message. */
  public Step send(RestQueue queue, Map<String, ?> fields) {
    return add("send", queue, fields);
  }

  public Step ack(RestQueue queue, RestQueue.Given message) {
    return add("ack", queue, Map.of("token", message.token()));
  }

  /** Acknowledges at once, with the lock of the queue. */
  Step settle(RestQueue queue, RestQueue.Given message) {
    return add("settle", queue, Map.of("token", message.token()));
  }

  /** Sends at once, with the generated id of the first send. */
  Step reuseId(RestQueue queue, String payload) {
    return add("reuse", queue, Map.of("payload", payload));
  }

  Step rollback() {
    return add(Map.of("call", "rollback"));
  }

  /** Lets the commit wait for a gate, after all its statements. */
  Step hang(String gate) {
    return add(Map.of("call", "hang", "gate", gate));
  }

  List<Map<String, Object>> calls() {
    return calls;
  }

  private Step add(String call, RestQueue queue, Map<String, ?> fields) {
    Map<String, Object> all = new HashMap<>(fields);
    all.putAll(Map.of("call", call, "domain", queue.domain(), "queue", queue.name()));
    return add(all);
  }

  private Step add(Map<String, Object> call) {
    calls.add(call);
    return this;
  }
}
