package io.restante.delivery.report;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.delivery.report.ReportMonitor.DropReason;
import io.restante.engine.command.BackgroundCommands;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.outbox.AttemptResult;
import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.FailedAttemptBuffer;
import io.restante.engine.outbox.OutboxService;
import io.restante.engine.outbox.RetryPacer;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.service.ReportOutboxEvent;
import io.restante.platform.database.TransactionRetry;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.message.DefaultKey;
import io.restante.queue.service.QueueCommands;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.service.QueueReader;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Carries out a batch of reports, with a fixed number of statements. Each report ends its attempt
 * in one of three ways:
 *
 * <ul>
 *   <li>A {@link StoreReportCommand} stores it. The commands share their transactions.
 *   <li>It is dropped, because its queue was deleted or its sender has lost the grant.
 *   <li>It waits, because its queue is paused or refuses it. After 30 days its event is dead.
 * </ul>
 */
@ApplicationScoped
class ReportDelivery {
  private static final Duration MAX_WAIT = Duration.ofDays(30);

  /** Each node learns of a changed grant or queue within two seconds (ADR 71). */
  private static final Duration EVICTION_DELAY = Duration.ofSeconds(3);

  /** A queue gets at most 1,000 retries in a second from this node. */
  private final RetryPacer pacer = new RetryPacer(Duration.ofMillis(1), System::nanoTime);

  @Inject private QueueReader queues;
  @Inject private QueueDirectory directory;
  @Inject private QueueCommands sends;
  @Inject private ReportReader reader;
  @Inject private AccessControl access;
  @Inject private BackgroundCommands commands;
  @Inject private OutboxService events;
  @Inject private FailedAttemptBuffer failures;
  @Inject private TransactionRetry retry;
  @Inject private ReportMonitor monitor;
  @Inject private Clock clock;

  /** Ends the attempt of each event. If it throws, the caller must end the attempts. */
  void deliver(List<DueOutboxEvent> batch) {
    SortedMap<Long, ReportOutboxEvent> reports = read(batch);
    Set<Long> queueIds =
        reports.values().stream().map(ReportOutboxEvent::queueId).collect(Collectors.toSet());
    Map<Long, QueueEntry> existing =
        queues.entries(queueIds).stream()
            .collect(Collectors.toMap(QueueEntry::id, Function.identity()));
    Set<Long> paused = reader.paused(queueIds);
    Map<Long, DropReason> dropped = new TreeMap<>();
    List<StoreReportCommand> stores = new ArrayList<>();
    reports.forEach(
        (eventId, event) -> {
          QueueEntry queue = existing.get(event.queueId());
          if (queue == null) {
            dropped.put(eventId, DropReason.QUEUE_DELETED);
          } else if (!access.allows(senderOf(event), Capability.QUEUE_ENQUEUE, queue.address())) {
            // The node of the submit may know a grant that is missing in this node's cache.
            if (clock.instant().isBefore(event.report().time().plus(EVICTION_DELAY))) {
              checkAgain(eventId);
            } else {
              dropped.put(eventId, DropReason.GRANT_LOST);
            }
          } else if (paused.contains(queue.id())) {
            refused(eventId, queue.id(), ErrorCode.DISPATCH_PAUSED);
          } else {
            command(eventId, event, queue).ifPresent(stores::add);
          }
        });
    store(stores);
    drop(dropped);
  }

  /** Returns the readable events by their ids, which rise in the order of the outcomes. */
  private SortedMap<Long, ReportOutboxEvent> read(List<DueOutboxEvent> batch) {
    SortedMap<Long, ReportOutboxEvent> reports = new TreeMap<>();
    for (DueOutboxEvent event : batch) {
      try {
        reports.put(event.id(), ReportOutboxEvent.from(event));
      } catch (RuntimeException damaged) {
        failures.add(event.id(), damaged);
      }
    }
    return reports;
  }

  /**
   * Returns the command, or ends the attempt. The event ensures that a report is stored once. So
   * each attempt takes a new random message id, which no other report or client can have used.
   */
  private Optional<StoreReportCommand> command(
      long eventId, ReportOutboxEvent event, QueueEntry queue) {
    String messageId = "report-" + UuidCreator.getTimeOrderedEpoch();
    ItemsCommand<EnqueueReceipt> send =
        sends.enqueue(
            senderOf(event),
            OutgoingMessage.of(queue.address(), messageId, event.payload()),
            // An ordering key is stored unencrypted, so it does not have the name of the mailbox.
            DefaultKey.ofGroup("mailbox-" + event.mailboxId()));
    RestanteException refusal = send.refusals().get(0).refusal();
    if (refusal != null) {
      refused(eventId, queue.id(), refusal.code());
      return Optional.empty();
    }
    if (!send.resources().contains(queue.resource())) {
      // The cache has another queue with this name.
      directory.forget(queue.address());
      checkAgain(eventId);
      return Optional.empty();
    }
    return Optional.of(new StoreReportCommand(eventId, queue.id(), send));
  }

  private void store(List<StoreReportCommand> stores) {
    List<CompletableFuture<Optional<ErrorCode>>> outcomes = commands.run(stores);
    for (int i = 0; i < stores.size(); i++) {
      StoreReportCommand store = stores.get(i);
      outcomes
          .get(i)
          .thenAccept(
              refusal -> refusal.ifPresent(code -> refused(store.eventId(), store.queueId(), code)))
          .exceptionally(
              failure -> {
                failures.add(store.eventId(), failure);
                return null;
              });
    }
  }

  private void refused(long eventId, long queueId, ErrorCode code) {
    if (code == ErrorCode.NOT_FOUND) {
      checkAgain(eventId);
    } else {
      failures.add(AttemptResult.noRoom(eventId, code, MAX_WAIT, pacer.nextPause(queueId)));
    }
  }

  /** Leaves the decision to the next attempt, because the queue or the grant has just changed. */
  private void checkAgain(long eventId) {
    failures.add(AttemptResult.held(eventId, EVICTION_DELAY));
  }

  private void drop(Map<Long, DropReason> reasons) {
    if (!reasons.isEmpty()) {
      retry
          .call(() -> events.drop(new TreeSet<>(reasons.keySet())))
          .forEach(eventId -> monitor.countDropped(reasons.get(eventId)));
    }
  }

  private static Caller senderOf(ReportOutboxEvent event) {
    return new Caller(event.senderPrincipalId());
  }
}
