package io.restante.test.operator;

import io.restante.test.console.Chromium;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.route.QueueCalls;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/** A test with a browser, a domain of its own, and one tab. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BrowserCase {
  TestDomain domain;
  Tab tab;

  private Chromium chromium;

  @BeforeAll
  void openBrowser() {
    chromium = new Chromium();
  }

  @BeforeEach
  void openTab() {
    domain = TestDomain.newDomain();
    tab = new Tab(chromium, TestServer.rootUri());
  }

  @AfterEach
  void closeTab() {
    tab.close();
  }

  @AfterAll
  void closeBrowser() {
    chromium.close();
    QueueCalls.deleteForwards();
  }

  /** Signs in as the administrator, at a page of the domain. */
  Tab open(String path) {
    return tab.signIn(TestServer.adminToken(), at(path));
  }

  String at(String path) {
    return domain.domain() + "/" + path;
  }

  /** Returns the path of the API for a path in the domain. */
  String api(String path) {
    return "/domains/" + at(path);
  }

  RestQueue queue(String name, Map<String, ?> policy) {
    RestQueue queue = RestQueue.named(domain, name);
    queue.put(policy).expect(201);
    return queue;
  }

  /** Sends messages to a queue with one attempt, and makes them dead letters. */
  static void park(RestQueue queue, String reason, int messages) {
    queue.enqueueAll(IntStream.range(0, messages).mapToObj(i -> reason + "-" + i).toList());
    List<String> tokens =
        RestQueue.deliveries(queue.receive(Map.of("maxMessages", messages))).stream()
            .map(RestQueue.Given::token)
            .toList();
    queue
        .settle("nack", tokens, Map.of("reason", reason, "detail", "The text of " + reason))
        .expect(200);
  }
}
