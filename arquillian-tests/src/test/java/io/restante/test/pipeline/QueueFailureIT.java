package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Faults;
import io.restante.test.harness.Faults.DbError;
import io.restante.test.harness.Faults.Place;
import io.restante.test.harness.Management;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Failures of the database while a batch of queue requests runs, at each statement and at the
 * commit. Each request gets the answer that it would get alone, takes effect once, and the queue
 * stays consistent.
 */
@OnFaultServer
class QueueFailureIT {

  private static final int ALWAYS = 1_000;
  private static final List<String> STATEMENTS =
      List.of(
          "STRAIGHT_JOIN queue q FORCE INDEX (PRIMARY)",
          "FORCE INDEX (queue_message_id)",
          "STRAIGHT_JOIN queue_receipt",
          "INSERT INTO queue_message",
          "INSERT INTO queue_body",
          "SET m.state = k.state",
          "DELETE b FROM",
          "INSERT INTO queue_timer",
          "queue_counter c SET stamp",
          "INSERT INTO queue_receipt",
          "insert into idempotency_record");

  private static Faults faults;
  private static OwnServer own;
  private static Management management;
  private static TestDomain domain;

  private final RestQueue queue =
      RestQueue.in(
          domain,
          Map.of(
              "retryBaseMillis", 3_600_000, "retryMaxMillis", 3_600_000, "maxLeaseSeconds", 3_600));

  @BeforeAll
  static void openManagement() {
    faults = new Faults("io.restante.engine.command.CommandTransaction");
    own = FaultServer.running();
    management = own.management(0);
    domain = TestDomain.newDomain(own.admin(0));
  }

  @AfterAll
  static void closeManagement() {
    management.close();
  }

  static Stream<Arguments> statementsAndErrors() {
    return STATEMENTS.stream()
        .flatMap(
            statement ->
                Stream.of(
                    Arguments.of(statement, DbError.DEADLOCK, 1),
                    Arguments.of(statement, DbError.OTHER, ALWAYS)));
  }

  @ParameterizedTest
  @MethodSource("statementsAndErrors")
  void requestsAreAnsweredNormallyIfAStatementFails(String statement, DbError error, int times)
      throws Exception {
    QueueBatch batch = QueueBatch.prepare(queue);
    faults.inject(statement, error, times);
    List<Reply> replies = Gathering.at(own, queue).send(batch.requests());

    assertThat(faults.met(management)).as("injected failure at " + statement).isTrue();
    batch.requireOutcomes(replies);
    batch.requireReplays(replies);
    requireConsistentQueue();
  }

  @ParameterizedTest
  @MethodSource("statements")
  void batchFailsAndChangesNothingIfTheConnectionIsLost(String statement) throws Exception {
    QueueBatch batch = QueueBatch.prepare(queue);
    faults.inject(statement, DbError.CONNECTION_LOST, 1);
    List<Reply> replies = Gathering.at(own, queue).send(batch.requests());

    assertThat(faults.met(management)).as("injected failure at " + statement).isTrue();
    assertThat(replies).allSatisfy(reply -> assertThat(reply.code()).isEqualTo("UNAVAILABLE"));
    batch.requireUntouched();
    requireConsistentQueue();
    batch.requireOutcomes(batch.repeat());
    requireConsistentQueue();
  }

  static Stream<String> statements() {
    return Stream.of("FORCE INDEX (queue_message_id)", "INSERT INTO queue_body", "SET stamp");
  }

  @Test
  void batchIsRepeatedAfterADeadlockAtItsCommit() throws Exception {
    QueueBatch batch = QueueBatch.prepare(queue);
    faults.inject(Place.BEFORE_COMMIT, "", DbError.DEADLOCK, 1);
    List<Reply> replies = Gathering.at(own, queue).send(batch.requests());

    assertThat(faults.met(management)).isTrue();
    batch.requireOutcomes(replies);
    batch.requireReplays(replies);
    requireConsistentQueue();
  }

  @Test
  void retryShowsTheOutcomeIfTheConnectionIsLostAfterTheCommit() throws Exception {
    QueueBatch batch = QueueBatch.prepare(queue);
    faults.inject(Place.AFTER_COMMIT, "", DbError.CONNECTION_LOST, 1);
    List<Reply> replies = Gathering.at(own, queue).send(batch.requests());

    assertThat(faults.met(management)).isTrue();
    assertThat(replies).allSatisfy(reply -> assertThat(reply.code()).isEqualTo("UNKNOWN_OUTCOME"));
    batch.requireOutcomes(batch.repeat());
    requireConsistentQueue();
  }

  @Test
  void onlyABatchWithARepeatedMessageRunsTwice() throws SQLException {
    double before = repetitions();
    queue.enqueueAll(List.of("m1", "m2"));
    assertThat(repetitions()).isEqualTo(before);

    queue.enqueue("m1").expect(200);

    assertThat(repetitions()).isEqualTo(before + 1);
    requireConsistentQueue();
  }

  private static double repetitions() {
    return Metrics.ofPipeline(own.node(0), "queue", "repetitions_total");
  }

  private void requireConsistentQueue() throws SQLException {
    try (Connection database = own.openDatabase()) {
      new QueueBooks(database, queue).requireRight();
    }
  }
}
