package io.restante.test.topic;

import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.topic.Publisher.Published;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * A node or its database is killed while clients publish events. The clients repeat requests
 * without an answer. Afterwards, the topic has each event once, at the position of its answer. With
 * {@code -Psoak}, the test kills each of them 50 times.
 */
@OnFaultServer
class TopicKillIT {

  private static final int PUBLISHERS = 8;
  private static final int KILLS = Soak.size(1, 50);

  /** The least number of events before a kill, and after it. */
  private static final int EVENTS = 200;

  private static final Duration LIMIT = Duration.ofMinutes(4);

  private final OwnServer own = FaultServer.running();

  @Test
  void eventsAreStoredOnceIfTheNodeIsKilled() throws SQLException {
    for (int i = 0; i < KILLS; i++) {
      publishDuring(
          () -> {
            own.node(0).kill();
            own.node(0).start().awaitReady();
          });
    }
  }

  @Test
  void eventsAreStoredOnceIfTheDatabaseIsKilled() throws SQLException {
    for (int i = 0; i < KILLS; i++) {
      publishDuring(
          () -> {
            own.database().kill();
            own.database().start();
          });
    }
  }

  private void publishDuring(Runnable kill) throws SQLException {
    own.node(0).awaitReady();
    RestTopic topic = RestTopic.in(TestDomain.newDomain(own.admin(0)), Map.of());
    AtomicBoolean over = new AtomicBoolean();
    List<Callable<List<Published>>> works = new ArrayList<>();
    for (int i = 0; i < PUBLISHERS; i++) {
      PatientPublisher publisher = new PatientPublisher(topic, i);
      works.add(() -> publisher.publishWhile(() -> !over.get()));
    }
    works.add(
        () -> {
          try {
            awaitEvents(topic, EVENTS);
            kill.run();
            awaitEvents(topic, 2 * EVENTS);
          } finally {
            over.set(true);
          }
          return List.of();
        });

    List<List<Published>> published = Together.call(works);

    Publisher.requireAll(topic.readAll(1_000), published);
    try (Connection database = own.openDatabase()) {
      TopicRows.requireRight(topic, database);
    }
  }

  private static void awaitEvents(RestTopic topic, int events) {
    await().atMost(LIMIT).until(() -> topic.get().json().path("lastPosition").asInt() >= events);
  }
}
