package io.restante.delivery.transfer;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.body.ProtectedContent;
import io.restante.error.ErrorCode;
import io.restante.platform.backoff.SendReport;
import io.restante.platform.database.FailureLog;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.message.LeasedMessage;
import io.restante.queue.service.ReceiveCommand;
import io.restante.queue.service.ReceiveCommand.Received;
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
  private static final MetricDefinition SETTLED =
      new MetricDefinition(
          "restante_transfer_messages_total", "Messages that forwards have settled on this node");

  @Inject private ForwardStore store;
  @Inject private SourceCommands commands;
  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private LocalTarget local;
  @Inject private PeerRegistry peers;
  @Inject private LargeMessageMemory large;
  @Inject private MeterFactory meters;
  @Inject private Clock clock;

  /** The loop of a forward that runs a batch. */
  interface Loop {
    /**
     * Runs between the receive and the send.
     *
     * @param full whether more messages are likely to wait
     */
    void received(SourceQueue source, long bytes, boolean full);
  }

  /**
   * Runs one batch on this thread.
   *
   * @return the result of the receive, or nothing if the forward backs off or was deleted
   */
  Optional<Received> run(long queueId, AdaptiveBatchSize size, Loop loop) {
    return store
        .read(queueId)
        .filter(source -> source.forward().backOff().isDue(clock.instant()))
        .flatMap(
            source -> begin(source.forward()).flatMap(begun -> run(source, begun, size, loop)));
  }

  private Optional<Forward> begin(Forward due) {
    return due.backOff().isFailing() ? store.beginProbe(due) : Optional.of(due);
  }

  private Optional<Received> run(
      SourceQueue source, Forward begun, AdaptiveBatchSize size, Loop loop) {
    SendReport result = SendReport.UNDECIDED;
    ByteSemaphore.Share memory = null;
    try {
      Optional<ErrorCode> refusal = refusal(source);
      if (refusal.isPresent()) {
        result = SendReport.failed(refusal.get().name(), null);
        return Optional.empty();
      }
      int limit = size.messages();
      ReceiveCommand receive = source.receive(limit);
      Received received = commands.receive(receive);
      int needed = received.neededMemory(receive.request());
      if (needed > 0) {
        memory = large.outgoing().await(needed);
        received = commands.receive(receive.forClient(() -> true, needed));
      }
      List<LeasedMessage> batch = received.leased();
      long bytes = batch.stream().mapToLong(leased -> leased.message().bytes()).sum();
      loop.received(source, bytes, batch.size() == limit || bytes > SourceQueue.BATCH_BYTES / 2);
      if (!batch.isEmpty()) {
        result = forward(source, batch, size);
      } else if (begun.backOff().isFailing()
          && !received.postponed()
          && !store.hasLeases(source.entry())) {
        result = SendReport.IDLE;
      }
      return Optional.of(received);
    } finally {
      if (memory != null) {
        memory.release();
      }
      if (begun.backOff().isChangedBy(result, clock.instant())) {
        store.apply(source.entry(), begun, result);
      }
    }
  }

  private SendReport forward(
      SourceQueue before, List<LeasedMessage> batch, AdaptiveBatchSize size) {
    SourceQueue source = readAgain(before).orElse(null);
    Instant forgottenBefore = clock.instant().minus(peers.config().doubtAfter());
    List<SettleBatchCommand.Item> settled = new ArrayList<>();
    List<LeasedMessage> sendable = new ArrayList<>();
    for (LeasedMessage leased : batch) {
      Optional<SendResult> unsent =
          source == null
              ? Optional.of(SendResult.undelivered(null, null))
              : source.obstacle(leased.message(), forgottenBefore).map(SendResult::parked);
      unsent.ifPresentOrElse(
          result -> settled.add(new SettleBatchCommand.Item(leased.message(), result)),
          () -> sendable.add(leased));
    }
    List<SendResult> answer = sendable.isEmpty() ? List.of() : send(source, sendable);
    size.adapt(answer);
    for (int i = 0; i < answer.size(); i++) {
      settled.add(new SettleBatchCommand.Item(sendable.get(i).message(), answer.get(i)));
    }
    count(commands.settle(new SettleBatchCommand(before.entry(), settled), before.lease()));
    return SendResult.report(answer);
  }

  /**
   * Reads the forward after the receive. So a message that was first leased after a change is never
   * sent to the earlier target. Returns nothing if the batch must be released.
   */
  private Optional<SourceQueue> readAgain(SourceQueue before) {
    try {
      return store.read(before.entry().id()).filter(source -> refusal(source).isEmpty());
    } catch (RuntimeException failure) {
      FailureLog.failed("A batch of a forward", failure);
      return Optional.empty();
    }
  }

  private List<SendResult> send(SourceQueue source, List<LeasedMessage> batch) {
    List<OutgoingMessage> messages = batch.stream().map(source::outgoing).toList();
    String peer = source.forward().target().peer();
    return peer == null
        ? local.send(
            source.forward().runsAs(),
            messages,
            batch.stream().map(source::verifiedSender).toList(),
            source.sendLimit())
        : peers.send(peer, messages, source.entry().protection(), source.sendLimit());
  }

  /** Returns why the forward must not move messages now. */
  private Optional<ErrorCode> refusal(SourceQueue source) {
    if (!hasGrants(source)) {
      return Optional.of(ErrorCode.FORBIDDEN);
    }
    return store.uncoversParts(source) ? Optional.of(ErrorCode.CONFLICT) : Optional.empty();
  }

  /**
   * Returns true if the principal still has all grants that it needed to set the forward. Audits
   * nothing, because the check repeats without any request of the principal.
   */
  boolean hasGrants(SourceQueue source) {
    Caller caller = source.forward().runsAs();
    QueueAddress queue = source.entry().address();
    ForwardTarget target = source.forward().target();
    return access.allows(caller, Capability.TRANSFER_OPERATE, queue)
        && access.allows(caller, Capability.QUEUE_CONSUME, queue)
        && protectedContent.mayRead(caller, queue, source.entry().protection())
        && (target.peer() != null
            || access.allows(
                caller, Capability.QUEUE_ENQUEUE, target.domain(), target.address().resource()));
  }

  void registerMeters() {
    count(List.of());
  }

  private void count(List<SendResult.Outcome> outcomes) {
    for (SendResult.Outcome outcome : SendResult.Outcome.values()) {
      meters
          .counter(SETTLED, "outcome", outcome.name())
          .increment(Collections.frequency(outcomes, outcome));
    }
  }
}
