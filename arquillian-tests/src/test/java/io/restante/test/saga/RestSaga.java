package io.restante.test.saga;

import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** A saga that one caller uses over REST. */
record RestSaga(RestClient caller, String domain, String name) {
  static RestSaga named(TestDomain domain, String name) {
    return new RestSaga(domain.admin(), domain.domain(), name);
  }

  RestSaga as(RestClient other) {
    return new RestSaga(other, domain, name);
  }

  String path() {
    return "/domains/" + domain + "/sagas/" + name;
  }

  /** Begins the saga if the revision is 0, and else changes it. The default of the data is 0. */
  Reply put(long revision, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(fields);
    body.putIfAbsent("data", 0);
    return at(revision).put(path(), body);
  }

  Reply end(String how, long revision) {
    return at(revision).post(path() + "/" + how, Map.of());
  }

  RestClient at(long revision) {
    return revision == 0
        ? caller.with("If-None-Match", "*")
        : caller.with("If-Match", "\"" + revision + "\"");
  }

  Reply get() {
    return caller.get(path());
  }

  /** Returns the state, the revision, and the code of the refusal if there is one. */
  String status() {
    Reply saga = get().expect(200);
    return String.join(
            " ",
            saga.text("state"),
            saga.text("revision"),
            saga.json().at("/refusal/code").asText())
        .strip();
  }

  void awaitStatus(String expected) {
    await()
        .pollInterval(Duration.ofMillis(50))
        .atMost(Duration.ofSeconds(30))
        .until(this::status, expected::equals);
  }

  static Map<String, Object> item(RestQueue queue, Object payload) {
    return Map.of("queue", queue.name(), "payload", payload);
  }

  static Map<String, Object> step(String name, Map<String, ?> undo) {
    return Map.of("step", name, "undo", undo);
  }

  /** Returns the field {@code steps} with the numbers from {@code first} to {@code last}. */
  static Map<String, Object> steps(RestQueue queue, int first, int last) {
    return Map.of(
        "steps",
        IntStream.rangeClosed(first, last).mapToObj(i -> step("s" + i, item(queue, i))).toList());
  }
}
