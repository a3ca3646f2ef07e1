package io.restante.test.failover;

import static io.restante.test.failover.Book.decided;
import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Step;
import io.restante.test.commit.Steps;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.Application;
import io.restante.test.queue.RestQueue;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/**
 * An application takes a message, writes a row and replies, in one transaction. Whatever its
 * commits answer, each message must have one row and one reply.
 */
final class StepBook implements Book, AutoCloseable {
  private final OwnServer own;
  private final RestQueue source;
  private final RestQueue replies;
  private final List<Steps> applications = new CopyOnWriteArrayList<>();
  private final Set<String> sent = ConcurrentHashMap.newKeySet();
  private final Callable<Connection> database;

  /**
   * @param database connects to the server that takes the writes
   */
  StepBook(OwnServer own, Callable<Connection> database) {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    this.own = own;
    this.database = database;
    this.source = RestQueue.in(domain, Map.of("maxAttempts", 1_000));
    this.replies = RestQueue.in(domain, Map.of());
  }

  /** Deploys the application on a node, which must run this build. */
  StepBook deployOn(int node) {
    applications.add(Steps.on(own, node));
    return this;
  }

  @Override
  public void step(RestClient node) {
    if (!applications.isEmpty()) {
      String id = UUID.randomUUID() + source.name();
      assertThat(decided(() -> source.as(node).enqueue(id)).status()).isIn(200, 201);
      sent.add(id);
      answer(node);
    }
  }

  private void answer(RestClient node) {
    Map<String, Integer> terms = Map.of("maxMessages", 3, "leaseSeconds", 5);
    for (RestQueue.Given message :
        RestQueue.deliveries(decided(() -> source.as(node).receive(terms)))) {
      applications
          .get(ThreadLocalRandom.current().nextInt(applications.size()))
          .run(Step.answering(source, message, replies));
    }
  }

  @Override
  public void verify() {
    patiently()
        .until(
            () -> {
              answer(source.caller());
              return source.counter("storedMessages") == 0;
            });
    assertThat(applications.stream().mapToLong(each -> each.writes(false)).sum())
        .as("writes without a lock")
        .isPositive();
    assertThat(Application.rows(database, source.name())).containsExactlyInAnyOrderElementsOf(sent);
    assertThat(Steps.takeAll(replies)).containsExactlyInAnyOrderElementsOf(sent);
  }

  @Override
  public void close() {
    applications.forEach(Steps::close);
  }
}
