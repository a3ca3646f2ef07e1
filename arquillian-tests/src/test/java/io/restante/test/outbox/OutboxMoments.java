package io.restante.test.outbox;

import static io.restante.test.harness.Management.operation;
import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import io.restante.server.Directories;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.HeldMoment;
import io.restante.test.harness.Hold;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.start.Timers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Outbox events between their commit and their effect. Each must take effect once. */
public final class OutboxMoments implements HeldMoment {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final int EVENTS = 8;
  private static final String[] ACK_QUEUE = {
    "subsystem", "messaging-activemq", "server", "default", "jms-queue", "restante.ack"
  };

  private final OwnServer own;
  private final Hold hold;
  private final boolean losesJournal;
  private final AcknowledgedEnvelopes envelopes;
  private String[] lastIds;

  private OutboxMoments(OwnServer own, Path directory, boolean losesJournal) {
    this.own = own;
    this.hold = new Hold(directory);
    this.losesJournal = losesJournal;
    this.envelopes = new AcknowledgedEnvelopes(own);
  }

  /** Returns events at each {@link Moment} after their claim. */
  public static HeldMoment inFlight(OwnServer own, Path directory) {
    return new OutboxMoments(own, directory, false);
  }

  /**
   * Returns events of which half are in the broker's queue, and the others are claimed. The broker
   * loses its journal.
   */
  public static HeldMoment withLostJournal(OwnServer own, Path directory) {
    return new OutboxMoments(own, directory, true);
  }

  @Override
  public void reach() {
    // Otherwise the rules could hold the events of another test.
    envelopes.awaitNoDueEvent();
    awaitEmptyQueue();
    if (losesJournal) {
      fillPausedQueue();
    }
    // The last moments hold the dispatcher and the worker of the mailboxes.
    List<List<Moment>> batches =
        losesJournal
            ? List.of(List.of(Moment.CLAIMED))
            : List.of(
                List.of(Moment.RECEIVED),
                List.of(Moment.DONE),
                List.of(Moment.PUBLISHED, Moment.HANDLED));
    List<String[]> ids = batches.stream().map(each -> envelopes.submitSome(EVENTS, 0)).toList();
    int held = 0;
    for (int i = 0; i < batches.size(); i++) {
      FaultServer.rules()
          .add(batches.get(i).stream().map(each -> each.rule(hold)).collect(joining()));
      envelopes.acknowledge(ids.get(i), 0);
      held += batches.get(i).size();
      hold.awaitThreads(held);
    }
    lastIds = ids.get(ids.size() - 1);
  }

  @Override
  public void whileDown() {
    if (losesJournal) {
      Directories.delete(own.node(0).dataDirectory().resolve("activemq"));
    }
  }

  /** Triggers the reconciler, which otherwise runs every ten seconds. */
  @Override
  public void verify() throws SQLException {
    envelopes.acknowledge(lastIds, 0);
    envelopes.passTime(AcknowledgedEnvelopes.LONG);
    try (Management management = own.management(0)) {
      Timers.trigger(management, "reconcile outbox events");
    }
    envelopes.assertEachAcknowledgedOnce();
  }

  private void fillPausedQueue() {
    try (Management management = own.management(0)) {
      management.execute(operation("pause", ACK_QUEUE));
    }
    envelopes.finalizeSome(EVENTS);
    await().atMost(LIMIT).until(() -> envelopes.count("PUBLISHED") == EVENTS);
  }

  /** Waits until the queue is empty. It can still have messages that were published twice. */
  private void awaitEmptyQueue() {
    try (Management management = own.management(0)) {
      await()
          .atMost(LIMIT)
          .until(() -> management.execute(operation("count-messages", ACK_QUEUE)).asLong() == 0);
    }
  }
}
