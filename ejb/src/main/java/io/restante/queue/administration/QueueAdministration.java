package io.restante.queue.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.deadletter.DeadLetterRouting;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.resource.SequencedState;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Identifiers;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.precondition.SettingsTag;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueBacklog;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.deadletter.QueueDeadLetterGuard;
import io.restante.queue.deadletter.QueuePolicyChange;
import io.restante.queue.intake.IntakeGateStore;
import io.restante.queue.intake.IntakeStore;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.service.DueTransitions;
import io.restante.queue.service.QueueChangeCommand;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.Queue;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import io.restante.queue.subqueue.SubqueueBulkStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The administration of queues. Each change locks the counters of the queue. A deletion and a
 * change of the policy lock its gate before. If two requests create the same queue at once, the
 * second one violates the unique name. It is repeated, and finds the queue.
 */
@Stateless
public class QueueAdministration {
  @Inject private QueueStore store;
  @Inject private MessageListStore messages;
  @Inject private CommandTransaction transaction;
  @Inject private QueueDirectory directory;
  @Inject private IntakeGateStore gates;
  @Inject private IntakeStore intake;
  @Inject private QueueBacklogs backlogs;
  @Inject private SubqueueBulkStore subqueues;
  @Inject private DeadLetterRouting routes;
  @Inject private QueueDeadLetterGuard deadLetterGuard;
  @Inject private DomainService domains;
  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /**
   * Creates or changes a queue.
   *
   * <p>If a change lowers {@code maxInFlightBytes} below 15 MiB, the size of the largest body, and
   * below the stored bytes, it reads the rows of all unfinished messages. During this time, the
   * queue is locked: a quarter of a second for 100,000 messages. A change of {@code
   * maxInFlightPerKey} reads all its subqueues.
   *
   * @param protection null to keep the present one
   * @throws RestanteException CONFLICT if the order of messages would change, or if a message could
   *     never be leased
   */
  public UpsertResult<QueueState> put(
      Caller caller,
      QueueAddress address,
      PolicyRequest request,
      Protection protection,
      Precondition precondition) {
    requireManager(caller, address);
    Optional<QueueEntry> entry = store.find(address);
    Optional<Queue> present = entry.flatMap(this::lockWithGate);
    precondition.require("queue", () -> present.map(queue -> tag(address, queue)));
    Protection before = present.map(Queue::protection).orElse(Protection.NONE);
    Protection after = protectedContent.change(caller, address, before, protection);
    if (present.isPresent()) {
      String detail = ProtectedContent.describe(before, after);
      Queue queue = present.get();
      store.locked(queue.id()).requireConsistent();
      QueuePolicy earlier = queue.policy();
      QueuePolicy kept = request.choosesOrder() ? queue.endDefaultGroups() : earlier;
      QueuePolicy wanted = request.policy().apply(kept);
      sweep(entry.get());
      QueueCounterRow counters = store.locked(queue.id());
      queue.change(wanted, counters, () -> messages.largest(queue.id()));
      requireDeliverableIntake(counters, queue.policy());
      queue.protect(after);
      // This call also stores the policy, which the review of the turns reads.
      store.notifyConsumers(queue.id());
      followLimits(earlier, queue, counters);
      setRoutes(
          caller,
          address,
          queue,
          request.policy().apply(kept.toBuilder().deadLetterQueue(null).expiryQueue(null).build()));
      deadLetterGuard.requireForChange(
          caller,
          source(address, queue),
          new QueuePolicyChange(earlier, queue.policy()),
          !after.includes(before));
      directory.changed(queue.id());
      audit.record(
          entry(caller, "queue.change", address)
              .withDetail(detail)
              .withChanges(earlier, queue.policy())
              .withChange("protected", before, after));
      return UpsertResult.existing(queue.state(address, counters));
    }
    return UpsertResult.created(create(caller, address, request, after));
  }

  /** Creates a queue, unless it exists. */
  public void ensure(Caller caller, QueueAddress address, QueuePolicy policy) {
    requireManager(caller, address);
    ensureOwn(caller, address, policy);
  }

  /** Does {@link #ensure} for a queue that Restante needs for the caller. Checks no grant. */
  public void ensureOwn(Caller caller, QueueAddress address, QueuePolicy policy) {
    if (store.find(address).isEmpty()) {
      create(caller, address, new PolicyRequest(usual -> policy, false), Protection.NONE);
    }
  }

  private QueueState create(
      Caller caller, QueueAddress address, PolicyRequest request, Protection protection) {
    Identifiers.requireNewName("queue", address.queue());
    QueuePolicy wanted = request.policy().apply(QueuePolicy.DEFAULT);
    Queue queue =
        new Queue(domains.requireId(address.domain()), address.queue(), wanted, clock.instant());
    if (!request.choosesOrder()) {
      queue.beginDefaultGroups();
    }
    queue.protect(protection);
    store.add(queue);
    setRoutes(caller, address, queue, wanted);
    directory.forget(address);
    audit.record(
        entry(caller, "queue.create", address)
            .withDetail(ProtectedContent.describe(Protection.NONE, protection)));
    return queue.state(address, store.locked(queue.id()));
  }

  /** Returns the committed state of a queue. Reads outside the caller's transaction. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public SequencedState<QueueState> get(Caller caller, QueueAddress address) {
    QueueEntry entry = requireReader(caller, address);
    // A batch moves messages from the intake to the counters, so the other order could miss some.
    Optional<QueueBacklog> withIntake = intake.backlog(entry.id(), clock.instant());
    QueueStore.Locked read = store.readSnapshot(entry.id()).orElseThrow(NotFoundException::new);
    QueueState state = read.queue().state(address, read.counters());
    Long oldest = backlogs.oldestSeconds(entry.id(), state);
    QueueState whole =
        withIntake
            .map(
                all ->
                    withBacklog(state, all)
                        .withOldestSeconds(oldest == null ? all.oldestSeconds() : oldest))
            .orElseGet(() -> state.withOldestSeconds(oldest));
    return new SequencedState<>(whole, read.counters().nextSequence() - 1);
  }

  private static QueueState withBacklog(QueueState state, QueueBacklog backlog) {
    return new QueueState(
        state.address(),
        state.policy(),
        state.paused(),
        state.inconsistent(),
        state.counters(),
        state.createdAt(),
        backlog,
        state.protection(),
        state.expiredMessages());
  }

  /** Requires that the caller may see a queue, and that it exists. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public QueueEntry requireReader(Caller caller, QueueAddress address) {
    access.requireAny(caller, QueueDescription.READERS, address);
    return store.find(address).orElseThrow(NotFoundException::new);
  }

  /** Pauses a queue: no message is leased any more. Present leases can still be settled. */
  public QueueState pause(Caller caller, QueueAddress address) {
    return change(
        caller,
        address,
        "queue.pause",
        queue -> {
          deadLetterGuard.requireForDelay(caller, address, "A pause");
          queue.pause(clock.instant());
        });
  }

  public QueueState resume(Caller caller, QueueAddress address) {
    return change(caller, address, "queue.resume", Queue::resume);
  }

  /**
   * Deletes a queue with its finished messages.
   *
   * @throws RestanteException CONFLICT if the queue has unfinished messages and {@code force} is
   *     false
   */
  public void delete(Caller caller, QueueAddress address, ContentDeletion deletion) {
    boolean force = deletion.force();
    access.require(caller, force ? Capability.ADMIN : Capability.QUEUE_MANAGE, address);
    Optional<QueueEntry> found = store.find(address);
    Optional<Queue> present = found.flatMap(this::lockWithGate);
    deletion.precondition().require("queue", () -> present.map(queue -> tag(address, queue)));
    Queue queue = present.orElseThrow(NotFoundException::new);
    QueueEntry entry = found.orElseThrow();
    if (!force) {
      store.locked(entry.id()).requireConsistent();
      if (!store.locked(entry.id()).reservations().isEmpty()) {
        throw SendReservations.conflict(ResourceKind.QUEUE);
      }
      if (sweep(entry) || !store.locked(entry.id()).isEmpty()) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "The queue has messages. Purge them, or delete the queue with force=true.");
      }
    }
    QueueCounterRow counters = store.locked(entry.id());
    MessageVolume inIntake =
        intake.gate(entry.id()).map(IntakeStore.Gate::waiting).orElse(new MessageVolume(0, 0));
    // The messages of the intake and of prepared commits get their sequences later.
    deletion.requireNoNewer(
        "messages",
        through ->
            inIntake.messages() > 0
                || !counters.reservations().isEmpty()
                || !messages.unfinished(entry.id(), through, 1).isEmpty());
    String removed =
        "messages %d (%d bytes)"
            .formatted(
                counters.counters().storedMessages() + inIntake.messages(),
                counters.storedBytes() + inIntake.bytes());
    if (counters.hasGate()) {
      gates.delete(entry.id());
    }
    store.deleteWithContent(queue);
    directory.changed(entry.id());
    audit.record(
        entry(caller, force ? "queue.delete.force" : "queue.delete", address)
            .withDetail(force ? removed : null));
  }

  private String tag(QueueAddress address, Queue locked) {
    return SettingsTag.of(locked.state(address, store.counters(locked.id())));
  }

  private QueueState change(
      Caller caller, QueueAddress address, String action, Consumer<Queue> change) {
    requireManager(caller, address);
    QueueEntry entry = store.find(address).orElseThrow(NotFoundException::new);
    Queue queue = store.lockToChange(entry.id()).orElseThrow(NotFoundException::new);
    change.accept(queue);
    store.notifyConsumers(entry.id());
    directory.changed(entry.id());
    audit.record(entry(caller, action, address));
    return queue.state(address, store.locked(entry.id()));
  }

  /**
   * Locks the gate and the counters of a queue. So no application is inserting into the intake, and
   * the next one must take a new snapshot of the queue.
   */
  private Optional<Queue> lockWithGate(QueueEntry entry) {
    boolean hadGate = gates.renew(entry.id());
    Optional<Queue> queue = store.lockToChange(entry.id());
    if (!hadGate && queue.isPresent() && store.counters(entry.id()).hasGate()) {
      // A batch has added the gate while this transaction waited for the counters.
      gates.renew(entry.id());
    }
    return queue;
  }

  /** The messages that remain in the intake were accepted, so each must be delivered some time. */
  private void requireDeliverableIntake(QueueCounterRow counters, QueuePolicy policy) {
    int largest =
        counters.hasGate()
            ? intake.gate(counters.queueId()).map(IntakeStore.Gate::largest).orElse(0)
            : 0;
    if (largest > Math.min(policy.maxStoredBytes(), policy.maxInFlightBytes())
        || (largest > 0 && MessageTerms.requiresKey(policy))) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "A message of %d bytes waits in the intake of the queue. maxStoredBytes and maxInFlightBytes must not be less, and the ordering must stay."
              .formatted(largest));
    }
  }

  /** Sets the routes of a policy that has only those targets which the request names. */
  private void setRoutes(Caller caller, QueueAddress address, Queue queue, QueuePolicy named) {
    DeadLetterRouting.Source source = source(address, queue);
    routes.set(caller, source, false, named.deadLetterQueue());
    routes.set(caller, source, true, named.expiryQueue());
  }

  private static DeadLetterRouting.Source source(QueueAddress address, Queue queue) {
    return new DeadLetterRouting.Source(
        ResourceKind.QUEUE.resource(queue.id()), address, address, queue.protection());
  }

  private void followLimits(QueuePolicy earlier, Queue queue, QueueCounterRow counters) {
    if (!Objects.equals(earlier.maxInFlightPerKey(), queue.policy().maxInFlightPerKey())) {
      subqueues.reviewTurns(queue.id(), counters.turns());
    }
    if (!Objects.equals(earlier.maxLeasesPerSecond(), queue.policy().maxLeasesPerSecond())) {
      store.forgetRate(queue.id());
    }
  }

  /**
   * Takes in the intake, and applies all due transitions, so that expired messages do not count.
   * Returns true if rows remain in the intake.
   */
  private boolean sweep(QueueEntry entry) {
    return transaction.runWithCaller(
        new QueueChangeCommand<>(
            entry,
            locked -> {
              int swept;
              do {
                swept = locked.timers().sweep(DueTransitions.SWEEP_LIMIT);
              } while (swept == DueTransitions.SWEEP_LIMIT);
              return locked.admission().hasRestInIntake();
            }));
  }

  private void requireManager(Caller caller, QueueAddress address) {
    access.require(caller, Capability.QUEUE_MANAGE, address);
  }

  private static AuditEntry entry(Caller caller, String action, QueueAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }
}
