package io.restante.delivery.delay;

import io.restante.content.AmqpForm;
import io.restante.delivery.deadletter.MoveTransactions;
import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceId;
import io.restante.error.RestanteException;
import io.restante.identifier.JmsNames;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.RunBudget;
import io.restante.platform.time.ExpiryClock;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.DelayedEvent;
import io.restante.queue.message.LeasedMessage;
import io.restante.queue.service.DueTransitions;
import io.restante.queue.service.LockedQueue;
import io.restante.queue.service.LockedQueues;
import io.restante.queue.service.ReceiveCommand;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.service.TopicCommands;
import io.restante.topic.store.EventContent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jboss.logging.Logger;

/**
 * Publishes events to their topics when their delivery delay has passed. Until then they wait as
 * messages in an internal queue of their domain. Runs every second on every node.
 *
 * <p>One transaction leases a batch, and locks only that queue. In a second transaction, {@link
 * PublishDelayedCommand} publishes the events and settles their messages. After a crash between the
 * transactions, the leases expire, and any node continues.
 */
@ApplicationScoped
class DelayedEventPublisher {

  private static final SqlStatement QUEUES =
      new SqlStatement(
          """
          SELECT q.id FROM domain d STRAIGHT_JOIN queue q ON q.domain_id = d.id AND q.name = ?
          STRAIGHT_JOIN queue_counter c ON c.queue_id = q.id WHERE c.stored_messages > c.dead_letter_messages
          """);

  private static final Logger LOG = Logger.getLogger("io.restante.delay.DueEvents");
  private static final ReceiveRequest BATCH_REQUEST =
      new ReceiveRequest(null, 100, 4 << 20, null).allowingLarger();
  private static final String HOLDER =
      UUID.nameUUIDFromBytes("delayed events".getBytes(StandardCharsets.UTF_8)).toString();

  /** After this many batches, the other domains have their turn. */
  private static final int MAX_BATCHES = 50;

  @PersistenceContext private EntityManager entities;
  @Inject private QueueStore queues;
  @Inject private TopicCommands topics;
  @Inject private MoveTransactions transactions;
  @Inject private TransactionRetry retry;
  @Inject private ExpiryClock expiryClock;

  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.inBatches("*", "publish delayed events", this::run);
  }

  private void run(RunBudget budget) {
    List<QueueEntry> left = new ArrayList<>(transactions.read(this::withWork));
    do {
      left.removeIf(queue -> !publish(queue));
    } while (!left.isEmpty() && budget.allowsMore());
  }

  /** Returns true if more events may be due. */
  private boolean publish(QueueEntry queue) {
    int batches = 0;
    try {
      while (batches < MAX_BATCHES && publishBatch(queue)) {
        batches++;
      }
    } catch (RestanteException failure) {
      LOG.debugf(
          "The next run publishes the delayed events of %s: %s",
          queue.address().domain(), failure.code());
    } catch (RuntimeException failure) {
      FailureLog.failed("The publication of delayed events", failure);
    }
    return batches == MAX_BATCHES;
  }

  private List<QueueEntry> withWork() {
    List<Long> ids = QUEUES.list(entities, ResultRow::number, JmsNames.DELAYED_EVENTS);
    return ids.isEmpty() ? List.of() : queues.entries(ids);
  }

  private boolean publishBatch(QueueEntry queue) {
    List<PublishDelayedCommand.Item> items =
        commit(new LeaseBatchCommand(ReceiveCommand.ofNode(queue, HOLDER, BATCH_REQUEST))).stream()
            .map(leased -> item(queue, leased))
            .toList();
    if (!items.isEmpty()) {
      commit(new PublishDelayedCommand(queue, items));
    }
    return !items.isEmpty();
  }

  /** Checks the grants that the sender has now, and encrypts the event for its topic. */
  private PublishDelayedCommand.Item item(QueueEntry queue, LeasedMessage leased) {
    AmqpForm form = leased.body().amqp();
    Instant expiresAt = leased.message().expiresAt();
    Duration left = expiresAt == null ? null : Duration.between(expiryClock.laterTime(), expiresAt);
    DelayedEvent delayed = DelayedEvent.in(queue.address(), form).orElseThrow();
    RequestDecision<OutgoingEvent> event =
        RequestDecision.from(
            () ->
                EventContent.ofAmqp(
                    new TopicAddress(queue.address().domain(), delayed.topic()),
                    delayed.eventId(),
                    DelayedEvent.unwrap(form, left)));
    return new PublishDelayedCommand.Item(
        leased.message(),
        delayed.topic(),
        topics.publish(delayed.sender(), List.of(event), Optional.empty()));
  }

  private <T> T commit(Command<T> command) {
    return retry.call(() -> transactions.move(command, Optional.empty()));
  }

  /** Leases nothing while another node has a batch, so that the events keep their order. */
  private record LeaseBatchCommand(ReceiveCommand command) implements Command<List<LeasedMessage>> {

    @Override
    public Collection<ResourceId> resources() {
      return command.resources();
    }

    @Override
    public void declare(UnitOfWork work) {
      command.declare(work);
    }

    @Override
    public List<LeasedMessage> execute(UnitOfWork work) {
      LockedQueue queue = LockedQueues.of(work).queue(command.queue());
      queue.timers().sweep(DueTransitions.SWEEP_LIMIT);
      return queue.hasLeases() ? List.of() : command.execute(work).leased();
    }
  }
}
