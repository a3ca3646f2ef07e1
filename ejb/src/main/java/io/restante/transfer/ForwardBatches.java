package io.restante.transfer;

import io.restante.access.AccessControl;
import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.command.Command;
import io.restante.command.CommandBus;
import io.restante.error.ErrorCode;
import io.restante.metrics.Meters;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueEntry;
import io.restante.queue.ReceiveCommand.Received;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.Leased;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Runs batches of forwards: it receives, sends to the target, and settles. These are three commits,
 * and no lock is held between them. If the node dies, the leases expire and the messages are sent
 * again. The target recognizes those that it has.
 */
@ApplicationScoped
class ForwardBatches {
  @Inject private JpaForwardStore store;
  @Inject private CommandBus bus;
  @Inject private AccessControl access;
  @Inject private LocalTarget local;
  @Inject private Peers peers;
  @Inject private Meters meters;
  @Inject private Clock clock;

  /**
   * Runs one batch on this thread.
   *
   * @param ifFull runs before the send if more messages are likely to wait
   * @return the result of the receive, or nothing if the forward backs off or was deleted
   */
  Optional<Received> run(long queueId, Runnable ifFull) {
    return store
        .read(queueId)
        .filter(source -> source.forward().isDue(clock.instant()))
        .flatMap(source -> begin(source.forward()).flatMap(begun -> run(source, begun, ifFull)));
  }

  private Optional<Forward> begin(Forward due) {
    return due.isFailing() ? store.beginTrial(due) : Optional.of(due);
  }

  private Optional<Received> run(SourceQueue source, Forward begun, Runnable ifFull) {
    BatchResult result = BatchResult.NOTHING_SENT;
    try {
      if (!hasGrants(source)) {
        result = new BatchResult(false, SendResult.released(ErrorCode.FORBIDDEN.name(), null));
        return Optional.empty();
      }
      Received received = commit(source.receive());
      if (isFull(received.leased())) {
        ifFull.run();
      }
      if (!received.leased().isEmpty()) {
        result = forward(source.entry(), received.leased());
      }
      return Optional.of(received);
    } finally {
      if (begun.isChangedBy(result, clock.instant())) {
        store.apply(source.entry(), begun.revision(), result);
      }
    }
  }

  /**
   * Reads the forward again. So a message that was first leased after a change is never sent to the
   * earlier target.
   */
  private BatchResult forward(QueueEntry queue, List<Leased> batch) {
    SourceQueue source = store.read(queue.id()).filter(this::hasGrants).orElse(null);
    Instant forgottenBefore = clock.instant().minus(peers.config().doubtAfter());
    List<SettleBatchCommand.Item> settled = new ArrayList<>();
    List<Leased> sendable = new ArrayList<>();
    for (Leased leased : batch) {
      Optional<SendResult> unsent =
          source == null
              ? Optional.of(SendResult.released(null, null))
              : source.obstacle(leased.message(), forgottenBefore).map(SendResult::parked);
      unsent.ifPresentOrElse(
          result -> settled.add(new SettleBatchCommand.Item(leased.message(), result)),
          () -> sendable.add(leased));
    }
    List<SendResult> answer = sendable.isEmpty() ? List.of() : send(source, sendable);
    for (int i = 0; i < answer.size(); i++) {
      settled.add(new SettleBatchCommand.Item(sendable.get(i).message(), answer.get(i)));
    }
    count(commit(new SettleBatchCommand(queue, settled)));
    return answer.isEmpty() ? BatchResult.NOTHING_SENT : BatchResult.of(answer);
  }

  private List<SendResult> send(SourceQueue source, List<Leased> batch) {
    List<OutgoingMessage> messages = batch.stream().map(source::outgoing).toList();
    String peer = source.forward().target().peer();
    return peer == null
        ? local.send(source.forward().runsAs(), messages, source.sendLimit())
        : peers.send(peer, messages, source.sendLimit());
  }

  /**
   * Returns true if the principal still has all grants that it needed to set the forward. Audits
   * nothing, because the check repeats without any request of the principal.
   */
  private boolean hasGrants(SourceQueue source) {
    Caller caller = source.forward().runsAs();
    QueueAddress queue = source.entry().address();
    ForwardTarget target = source.forward().target();
    return access.allows(caller, Capability.TRANSFER_OPERATE, queue.domain(), queue.resource())
        && access.allows(caller, Capability.QUEUE_CONSUME, queue.domain(), queue.resource())
        && (target.peer() != null
            || access.allows(
                caller, Capability.QUEUE_ENQUEUE, target.domain(), target.address().resource()));
  }

  private static boolean isFull(List<Leased> batch) {
    return batch.size() == ReceiveRequest.MAX_MESSAGES
        || batch.stream().mapToInt(leased -> leased.message().bytes()).sum()
            > SourceQueue.BATCH_BYTES / 2;
  }

  private void count(List<SendResult.Outcome> outcomes) {
    for (SendResult.Outcome outcome : SendResult.Outcome.values()) {
      meters
          .registry()
          .counter("restante_transfer_messages", "outcome", outcome.name())
          .increment(Collections.frequency(outcomes, outcome));
    }
  }

  private <T> T commit(Command<T> command) {
    return bus.run(command).toCompletableFuture().join().outcome();
  }
}
