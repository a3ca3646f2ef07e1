package io.restante.test.topic;

import io.restante.test.durability.Clients;
import io.restante.test.durability.Retries;
import io.restante.test.durability.Workload;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Pace;
import io.restante.test.topic.Publisher.Published;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Eight clients publish events, and repeat requests without an answer. Afterwards, the topic has
 * each event once, at the position of its answer.
 */
public final class TopicWorkload implements Workload {

  private static final int PUBLISHERS = 8;

  /** The least number of events before a kill, and after it. */
  private static final int EVENTS = 200;

  private final OwnServer own;
  private final RestTopic topic;
  private final Clients publishers = new Clients();
  private final List<List<Published>> published = new CopyOnWriteArrayList<>();

  public TopicWorkload(OwnServer own) {
    this.own = own;
    topic = RestTopic.in(TestDomain.newDomain(own.admin(0)), Map.of("maxEvents", 10_000_000));
  }

  @Override
  public void start() {
    for (int i = 0; i < PUBLISHERS; i++) {
      PatientPublisher publisher = new PatientPublisher(topic, i);
      publishers.start(() -> published.add(publisher.publishWhile(this::continues)));
    }
  }

  @Override
  public void awaitProgress() {
    long enough = lastPosition() + EVENTS;
    publishers.await(() -> lastPosition() >= enough);
  }

  @Override
  public void verify() throws SQLException {
    awaitProgress();
    publishers.finish();

    Publisher.requireAll(topic.readAll(1_000), published);
    try (Connection database = own.openDatabase()) {
      TopicRows.requireRight(topic, database);
    }
  }

  @Override
  public void close() {
    publishers.close();
  }

  private boolean continues() {
    Pace.pause();
    return publishers.areRunning();
  }

  private long lastPosition() {
    return Retries.untilSuccess(topic::get).json().path("lastPosition").asLong();
  }
}
