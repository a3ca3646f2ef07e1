package io.restante.test.pipeline;

import io.restante.test.pipeline.TransactionSteps.Beginning;
import io.restante.test.pipeline.TransactionSteps.Skipped;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A kind of transaction that changes a queue, with its requests and their expected results. */
@SuppressWarnings("ImmutableEnumChecker") // Records, functions without state, immutable maps.
enum QueueTransaction {
  /** All commands of producers and consumers in one batch, in the order in which they run. */
  BATCH(
      new Beginning(
          "io.restante.engine.command.CommandTransaction",
          "run(java.util.List, io.restante.engine.pipeline.BatchTransaction$Attempt)",
          // Timers also make batches, for the queues that other tests have left.
          "$1.size() > 1 AND $1.toString().contains(\"requestId=again\")"),
      stock ->
          List.of(
              settle("ack", stock.held("acked"), "ACKED"),
              settle("nack", stock.held("nacked"), "DEAD_LETTERED"),
              new Request(
                  "/messages",
                  RestQueue.message("new", Map.of("orderingKey", "waiting")),
                  201,
                  "READY",
                  true),
              new Request(
                  "/receive",
                  Map.of("requestId", "again", "maxMessages", 10, "leaseSeconds", QueueStock.LEASE),
                  200,
                  "\"waiting\"",
                  false)),
      Map.of(
          "acked", "ACKED",
          "next", "LEASED",
          "nacked", "DEAD_LETTERED",
          "new", "READY",
          "waiting", "LEASED")),

  REDRIVE(
      Transactions.OF_ADMINISTRATORS,
      stock -> List.of(act("redrive", "parked", 3, "READY")),
      Map.of("parked", "READY")),

  CANCEL(
      Transactions.OF_ADMINISTRATORS,
      stock -> List.of(act("cancel", "cancelled", 2, "CANCELLED")),
      Map.of("cancelled", "CANCELLED")),

  /** The request that starts a redrive in the background. */
  START_JOB(Transactions.OF_ADMINISTRATORS, stock -> List.of(job()), Map.of("parked", "READY")),

  /**
   * The first batch of a redrive in the background. The job is stored before, so that the client
   * need not repeat its request. Only the timer runs the job here. Of two runs at the same time,
   * the recorded one could find the job finished, and commit nothing.
   */
  RUN_JOB(
      new Beginning(
          "io.restante.queue.redrive.RedriveTransaction",
          "step(io.restante.queue.redrive.RedriveStore$Due)",
          "TRUE",
          List.of(new Skipped("io.restante.queue.redrive.RedriveRunner", "startSoon()"))),
      stock -> List.of(job()),
      Map.of("parked", "READY")),

  PARK(
      Transactions.OF_ADMINISTRATORS,
      stock -> List.of(act("park", "pending", 3, "DEAD_LETTERED")),
      Map.of("pending", "DEAD_LETTERED")),

  /** The first batch of a purge. Other batches follow, and then the answer. */
  PURGE(
      new Beginning(
          "io.restante.queue.administration.MessageAdministration",
          "purge(io.restante.queue.store.QueueEntry, io.restante.queue.administration.PurgeLimit, boolean, io.restante.queue.administration.PurgeBatch)",
          "TRUE"),
      stock -> List.of(purge()),
      Map.of("next", "CANCELLED", "waiting", "CANCELLED", "scheduled", "CANCELLED")),

  /** The expiry of a lease by the timer, a second after the lease was renewed. */
  EXPIRE_LEASE(
      new Beginning(
          "io.restante.engine.command.CommandTransaction",
          "run(java.util.List, io.restante.engine.pipeline.BatchTransaction$Attempt)",
          "$1.toString().startsWith(\"[SweepCommand[\")"),
      stock -> List.of(renew(stock.held("acked"))),
      Map.of("acked", "DEAD_LETTERED")),

  /** A change of the policy, which first applies the due transitions. */
  CHANGE_POLICY(Transactions.OF_ADMINISTRATORS, stock -> List.of(put()), Map.of());

  private final Beginning transaction;
  private final Function<QueueStock, List<Request>> requests;
  private final Map<String, String> states;

  QueueTransaction(
      Beginning transaction,
      Function<QueueStock, List<Request>> requests,
      Map<String, String> states) {
    this.transaction = transaction;
    this.requests = requests;
    this.states = states;
  }

  /**
   * A request.
   *
   * @param outcome a part of the expected answer
   * @param keyed whether a retry has the same {@code Idempotency-Key}. Otherwise it has the same id
   */
  record Request(
      String method, String path, Object body, int status, String outcome, boolean keyed) {
    Request(String path, Object body, int status, String outcome, boolean keyed) {
      this("POST", path, body, status, outcome, keyed);
    }
  }

  private static final class Transactions {
    private static final Beginning OF_ADMINISTRATORS =
        new Beginning(
            "io.restante.engine.idempotency.IdempotentTransaction",
            "run(io.restante.engine.idempotency.IdempotentWrite, java.util.function.Supplier)",
            "TRUE");
  }

  Beginning transaction() {
    return transaction;
  }

  /** Returns the requests for a queue with these messages. */
  List<Request> requests(QueueStock stock) {
    return requests.apply(stock);
  }

  /** Returns the expected states of the changed messages. */
  Map<String, String> states() {
    return states;
  }

  /** Returns true if the transaction runs after the request was answered. */
  boolean isAfterTheAnswer() {
    return this == RUN_JOB || this == EXPIRE_LEASE;
  }

  /** Returns true if a later transaction stores the answer. */
  boolean isAnswerStoredLater() {
    return this == PURGE;
  }

  /** Returns true if the server reaches the expected states in the background. */
  boolean isFinishedInBackground() {
    return this == START_JOB || isAfterTheAnswer();
  }

  private static Request settle(String how, Given held, String outcome) {
    return new Request(
        "/deliveries/" + how,
        Map.of("items", List.of(Map.of("token", held.token()))),
        200,
        outcome,
        true);
  }

  private static Request act(String what, String messageId, long version, String outcome) {
    return new Request(
        "/messages/" + messageId + "/" + what,
        Map.of("expectedStateVersion", version, "expectedGeneration", 1),
        200,
        outcome,
        true);
  }

  private static Request renew(Given held) {
    return new Request(
        "/deliveries/renew",
        Map.of("items", List.of(Map.of("token", held.token(), "leaseSeconds", 1))),
        200,
        "LEASED",
        true);
  }

  private static Request purge() {
    return new Request("/purge", Map.of("before", "2999-01-01T00:00:00Z"), 200, "purged", true);
  }

  private static Request put() {
    return new Request(
        "PUT", "", Map.of("maxStoredMessages", 4_711), 200, "\"maxStoredMessages\":4711", true);
  }

  private static Request job() {
    return new Request("/dead-letters/redrive", Map.of("max", 10), 202, "jobId", true);
  }
}
