package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.GeneralLog;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The queues of a batch share their statements. */
@OnFaultServer
class ManyQueuesIT {
  private static final String TIMER = "apply due transitions of messages";
  private static final int MANY = 64;

  /** These tasks lock queues, which a batch would then leave out. */
  static final List<String> LOCKING_TASKS =
      List.of(
          TIMER,
          "count the backlogs of queues",
          "compare counters with rows",
          "compare the counters of older resources");

  private static OwnServer own;
  private static Management management;

  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final List<RestQueue> created = new ArrayList<>();

  /** What the node knows of the queues when the receives come. */
  enum Start {
    REMEMBERED,
    FORGOTTEN,
    /** Each queue also has the due timer of a lease that was acknowledged. */
    DUE
  }

  @BeforeAll
  static void suspendTasks() {
    own = FaultServer.running();
    management = own.management(0);
    LOCKING_TASKS.forEach(task -> Timers.suspend(management, task));
  }

  @AfterAll
  static void activateTasks() {
    LOCKING_TASKS.forEach(task -> Timers.activate(management, task));
    management.close();
  }

  /** Other tests count the rows that the timers of this server read. */
  @AfterEach
  void deleteQueues() {
    created.forEach(queue -> queue.delete(true).expect(204));
  }

  @ParameterizedTest
  @EnumSource
  void receivesFromManyQueuesNeedNoMoreStatementsThanFromTwo(Start start) throws SQLException {
    List<String> ofTwo = statementsOfReceives(queues(2), start);
    List<String> ofMany = statementsOfReceives(queues(MANY), start);

    assertThat(ofMany).hasSameSizeAs(ofTwo);
  }

  @Test
  void batchThatEmptiesQueuesDeletesTheTimersOfTheirLeases() throws SQLException {
    List<RestQueue> queues = queues(3);
    List<Map<String, String>> acks = new ArrayList<>();
    for (RestQueue queue : queues) {
      queue.enqueue("m1").expect(201);
      acks.add(Map.of("queue", queue.name(), "token", queue.take().token()));
    }
    queues.get(0).enqueue("m2").expect(201);
    queues.get(0).take();

    domain
        .admin()
        .post("/domains/" + domain.domain() + "/commands", Map.of("acks", acks))
        .expect(200);

    assertThat(texts("SELECT DISTINCT q.name FROM queue_timer t" + ofDomain()))
        .containsExactly(queues.get(0).name());
    requireConsistent(queues);
  }

  /** The queues have 1 to 40 due messages, so some of them need statements of their own. */
  @Test
  void timerEndsTheDelaysOfAllQueues() throws SQLException {
    List<RestQueue> queues = queues(40);
    for (int i = 0; i < queues.size(); i++) {
      RestQueue queue = queues.get(i);
      for (int message = 0; message <= i; message++) {
        String time = "2100-01-01T00:00:%02dZ".formatted(i % 2 == 0 ? 0 : message);
        queue.enqueue("m" + message, Map.of("notBefore", time)).expect(201);
      }
      queue.enqueue("later", Map.of("notBefore", "2200-01-01T00:00:00Z")).expect(201);
    }
    change("queue_message", "state_time = state_time - INTERVAL 100 YEAR");
    makeTimersDue("100 YEAR");

    Timers.trigger(management, TIMER);

    assertThat(texts("SELECT t.message_id FROM queue_message t" + ofDomain() + " AND t.state <> 1"))
        .hasSameSizeAs(queues)
        .containsOnly("later");
    requireConsistent(queues);
  }

  private List<RestQueue> queues(int count) {
    List<RestQueue> queues =
        Stream.generate(() -> RestQueue.in(domain, Map.of())).limit(count).toList();
    created.addAll(queues);
    return queues;
  }

  private List<String> statementsOfReceives(List<RestQueue> queues, Start start)
      throws SQLException {
    for (RestQueue queue : queues) {
      queue.enqueueAll(List.of("done", "next"));
      queue.settle("ack", queue.take()).expect(200);
    }
    if (start == Start.DUE) {
      makeTimersDue("1 HOUR");
    } else if (start == Start.FORGOTTEN) {
      change("queue_counter", "stamp = stamp + 1");
    }
    Function<RestQueue, Supplier<CompletableFuture<Reply>>> receive =
        queue -> () -> queue.receiveAsync(Map.of("requestId", "gathered", "leaseSeconds", 300));
    List<Reply> replies;
    GeneralLog.startInTable(own);
    try {
      replies = Gathering.at(own, queues, "last").send(queues.stream().map(receive).toList());
    } finally {
      GeneralLog.stop(own);
    }
    assertThat(replies).map(reply -> RestQueue.deliveries(reply).get(0).id()).containsOnly("next");
    requireConsistent(queues);
    return transactionWith("INSERT INTO queue_receipt");
  }

  /** Returns the statements for queues of the only transaction in the log that has a text. */
  private static List<String> transactionWith(String text) throws SQLException {
    Map<Long, List<String>> open = new HashMap<>();
    List<List<String>> all = new ArrayList<>();
    for (GeneralLog.Entry entry : GeneralLog.inTable(own)) {
      String sql = entry.sql();
      long connection = entry.connection();
      if (sql.equals("COMMIT") || sql.equals("ROLLBACK")) {
        open.remove(connection);
      } else if (sql.contains("queue_")) {
        if (!open.containsKey(connection) || sql.contains("FOR UPDATE")) {
          open.put(connection, new ArrayList<>());
          all.add(open.get(connection));
        }
        open.get(connection).add(sql);
      }
    }
    all.removeIf(statements -> statements.stream().noneMatch(sql -> sql.contains(text)));
    assertThat(all).hasSize(1);
    return all.get(0);
  }

  private void makeTimersDue(String earlier) {
    change("queue_timer", "due_at = due_at - INTERVAL " + earlier);
    change("queue_counter", "stamp = stamp + 1, first_timer = first_timer - INTERVAL " + earlier);
  }

  private void change(String table, String assignments) {
    own.executeBesideTheNodes(
        "UPDATE %s SET %s WHERE queue_id IN (SELECT q.id FROM queue q JOIN domain d ON d.id = q.domain_id WHERE d.name = '%s')"
            .formatted(table, assignments, domain.domain()));
  }

  /** Returns the rest of a query that selects the rows of a table {@code t} in this domain. */
  private String ofDomain() {
    return " JOIN queue q ON q.id = t.queue_id JOIN domain d ON d.id = q.domain_id WHERE d.name = '%s'"
        .formatted(domain.domain());
  }

  private static List<String> texts(String query) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (Connection database = own.openDatabase();
        Statement statement = database.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        texts.add(rows.getString(1));
      }
    }
    return texts;
  }

  private static void requireConsistent(List<RestQueue> queues) throws SQLException {
    try (Connection database = own.openDatabase()) {
      for (RestQueue queue : queues) {
        new QueueBooks(database, queue).requireRight();
      }
    }
  }
}
