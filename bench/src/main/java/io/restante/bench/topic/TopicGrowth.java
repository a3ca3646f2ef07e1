package io.restante.bench.topic;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.bench.BenchForm;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.WarmUp;
import io.restante.bench.topic.RestTopics.Group;
import io.restante.bench.topic.RestTopics.Session;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Compares topics in demanding states with a plain topic, which is new in each round. Clients
 * publish one event with each request. Then they receive and acknowledge one event at a time.
 */
public final class TopicGrowth {
  private static final String STRICT = ",\"ordering\":\"STRICT_PER_KEY\"";
  private static final String STUCK = "stuck";
  private static final int KEYS = 10_000;

  /** The acknowledged events after an unfinished one. The window has room for 9,999 more. */
  private static final int ACKNOWLEDGED = 90_000;

  private final BenchForm form;
  private final Servers servers;
  private final RestTopics rest;
  private final Figures figures;

  public TopicGrowth(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.servers = servers;
    this.rest = servers.topics();
    this.figures = figures;
  }

  /** Runs the selected cases. The cases that leave the most work to MariaDB are last. */
  public void run() {
    Map<String, Runnable> cases = new LinkedHashMap<>();
    cases.put("waiting", this::waiting);
    cases.put("unfinished", this::unfinished);
    cases.put("stuck-key", this::stuckKey);
    cases.put("groups", this::groups);
    cases.put("retained", this::retained);
    cases.put("snapshot", this::snapshot);
    List<Runnable> selected = form.select(cases);
    keepBusy(rest, plain(""), form.warmUp());
    selected.forEach(Runnable::run);
  }

  private void waiting() {
    new WaitingConsumers(form, rest, rest).measure("waiting.sameNode", figures);
    servers.withOtherNode(
        other -> {
          keepBusy(other, plain(""), form.warmUp().dividedBy(2));
          new WaitingConsumers(form, rest, other).measure("waiting.otherNode", figures);
        });
  }

  /** Each round has a new group, because a round can fill the rest of the window. */
  private void unfinished() {
    int pages = Math.min(ACKNOWLEDGED, form.stored()[0]) / TopicBench.PAGE;
    String topic = rest.filled((pages + 1) * TopicBench.PAGE);
    compare(
        "unfinished",
        "",
        () -> {
          Group group = rest.newGroup(topic, "");
          try (Session session = rest.open()) {
            session.hold(group);
          }
          Load.times(RestTopics.BATCHERS, pages, i -> rest.consumer(group, TopicBench.PAGE));
          return requireHeld(group, pages * TopicBench.PAGE);
        });
  }

  private void stuckKey() {
    int behind = form.stored()[0];
    Group group = plain(STRICT);
    try (Session session = rest.open()) {
      session.publish(group.topic(), RestTopics.key(STUCK));
      session.hold(group);
    }
    StoredEvents.add(servers.jdbc(), group.topic(), STUCK, behind);
    try (Session session = rest.open()) {
      // The group examines these events once, 10,000 in each receive. This is not measured.
      for (int i = 0; i < behind && session.state(group).path("issued").asLong() <= behind; i++) {
        session.receive(group, 1, "");
      }
    }
    keepBusy(rest, plain(STRICT), form.warmUp().dividedBy(8));
    compare("stuckKey", STRICT, () -> requireHeld(group, behind));
  }

  /**
   * Fails unless the first event is unfinished, and the group has examined the events behind it.
   */
  private Group requireHeld(Group group, int behind) {
    try (Session session = rest.open()) {
      JsonNode state = session.state(group);
      if (state.path("checkpoint").asLong() > 0
          || state.path("issued").asLong() <= behind
          || state.path("deadLetters").asLong() > 0) {
        throw new IllegalStateException("The group is not in the state to measure: " + state);
      }
      return group;
    }
  }

  private void groups() {
    Group group = rest.newGroups(rest.newTopic(), form.groups(), "").get(0);
    compare("groups", "", () -> group);
  }

  private void retained() {
    String topic = rest.newTopic();
    int before = 0;
    for (int stored : form.stored()) {
      StoredEvents.add(servers.jdbc(), topic, "archive", stored - before);
      before = stored;
      Group group = rest.newGroup(topic, ",\"start\":\"END\"");
      // After the events were stored, MariaDB reads other pages than before.
      keepBusy(rest, group, form.round());
      compare("retained" + stored, "", () -> group);
    }
  }

  /**
   * The snapshot also covers the plain topic. So this case has a second ratio, to earlier rounds.
   */
  private void snapshot() {
    Group group = plain("");
    for (int round = 0; round < form.rounds(); round++) {
      measure(rest, group, "snapshot.before", figures);
    }
    try (Connection connection = servers.jdbc().connect();
        Statement statement = connection.createStatement()) {
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      statement.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
      keepBusy(rest, group, form.snapshot());
      compare("snapshot", "", () -> group);
      // Fails if the connection, and with it the snapshot, has ended early.
      connection.commit();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    ratios("snapshot", "before", "vsBefore");
  }

  /**
   * Measures both sides in each round. They take turns to be first, because a load leaves work to
   * MariaDB.
   */
  private void compare(String name, String plainSettings, Supplier<Group> demanding) {
    for (int round = 0; round < form.rounds(); round++) {
      Group group = demanding.get();
      if (round % 2 == 0) {
        measure(rest, group, name, figures);
      }
      measure(rest, plain(plainSettings), name + ".plain", figures);
      if (round % 2 == 1) {
        measure(rest, group, name, figures);
      }
    }
    ratios(name, "plain", "vsPlain");
  }

  private void ratios(String name, String other, String ratio) {
    for (String load : List.of(".publish.", ".receiveAck.")) {
      figures.ratio(
          name + load + ratio, name + load + "restante", name + "." + other + load + "restante");
    }
  }

  private void keepBusy(RestTopics node, Group group, Duration time) {
    new WarmUp(figures).rounds(time, dropped -> measure(node, group, "warmUp", dropped));
  }

  private void measure(RestTopics node, Group group, String name, Figures results) {
    Costs costs = new Costs(servers, results);
    Supplier<String> keys = () -> RestTopics.key("k" + ThreadLocalRandom.current().nextInt(KEYS));
    costs.measure(
        name + ".publish",
        () ->
            Load.closed(
                form.connections(), form.round(), i -> node.publisher(group.topic(), keys)));
    costs.measure(
        name + ".receiveAck",
        () -> Load.closed(form.connections(), form.round(), i -> node.consumer(group, 1)));
  }

  private Group plain(String settings) {
    return rest.newGroup(rest.newTopic(), settings);
  }
}
