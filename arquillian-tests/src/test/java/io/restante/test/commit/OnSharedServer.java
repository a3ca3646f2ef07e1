package io.restante.test.commit;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.Application;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The application on the shared server, and new queues that have their gates. */
@Tag("slow")
abstract class OnSharedServer {
  static Steps steps;
  static TestDomain domain;

  @BeforeAll
  static void deploy() {
    domain = TestDomain.newDomain();
    steps = Steps.onSharedServer();
  }

  @AfterAll
  static void undeploy() {
    steps.close();
  }

  static RestQueue queue(Map<String, ?> policy) {
    return Steps.withGate(TestServer::openDatabase, RestQueue.in(domain, policy));
  }

  /** Sends a message with a new id, and leases it. */
  static Given leased(RestQueue queue, int seconds) {
    queue.enqueue(TestDomain.unique("m")).expect(201);
    return queue.take(Map.of("leaseSeconds", seconds));
  }

  static List<String> rows(Given message) {
    return Application.rows(TestServer::openDatabase, message.id());
  }

  static long inIntake(RestQueue queue) {
    return Rows.count(
        "SELECT COUNT(*) FROM queue_intake i JOIN queue q ON q.id = i.queue_id WHERE q.name = ?",
        queue.name());
  }
}
