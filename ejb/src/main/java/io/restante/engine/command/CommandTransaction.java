package io.restante.engine.command;

import io.restante.access.audit.AuditTrail;
import io.restante.engine.idempotency.IdempotencyStore;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.outbox.Outbox;
import io.restante.engine.pipeline.BatchTransaction;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.prepared.PreparedStore;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.change.ChangeTracker;
import io.restante.platform.database.AfterCommitAction;
import io.restante.platform.database.ThreadWrites;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.flush.FlushMarker;
import io.restante.platform.time.ExpiryClock;
import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs commands in a transaction.
 *
 * <p>Order of locks: resources in the order of {@link ResourceKind}, each kind by ascending id;
 * then their rows, outbox events by ascending id, and idempotency records by hash. A crash before
 * the commit leaves nothing of the batch. A crash after it leaves the whole batch, and a retry with
 * the same key or id gets the same answer.
 */
@Stateless
public class CommandTransaction {
  private final Map<ResourceKind, ParticipantFactory> factories = new EnumMap<>(ResourceKind.class);

  @PersistenceContext private EntityManager entities;
  @Inject private IdempotencyStore idempotency;
  @Inject private PreparedStore prepared;
  @Inject private Outbox outbox;
  @Inject private AuditTrail audit;
  @Inject private ArrivalNotifier arrivals;
  @Inject private ExpiryClock expiryClock;
  @Inject private DispatchGate gate;
  @Inject private ChangeTracker caches;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  @Inject
  void find(@Any Instance<ParticipantFactory> kinds) {
    kinds.forEach(kind -> factories.put(kind.kind(), kind));
  }

  /** Runs a batch: see {@link BatchTransaction}. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public List<RequestDecision<WriteAnswer<?>>> run(
      List<Command<?>> commands, BatchTransaction.Attempt attempt) {
    long writesBefore = ThreadWrites.count();
    IdempotencyStore.KeptAnswers kept =
        idempotency.find(
            commands.stream()
                .flatMap(command -> command.replay().stream())
                .map(ReplayOptions::key)
                .distinct()
                .toList());
    UnitOfWork.RunMode run =
        attempt.isFirst() ? UnitOfWork.RunMode.FIRST : UnitOfWork.RunMode.REPEATED;
    UnitOfWork work = open(commands, attempt.waitsForLocks(), run);
    List<RequestDecision<WriteAnswer<?>>> decisions = execute(commands, work, kept);
    write(work);
    kept.store();
    ensureFlush(work, writesBefore);
    attempt.committing();
    return decisions;
  }

  /**
   * Runs one command in the caller's transaction, or in a new one if the caller has none. A {@link
   * RebuildableCommand} locks a new resource after those of its first run. This can break the order
   * of locks, but only in a transaction that would otherwise fail with NOT_FOUND.
   */
  public <T> T runWithCaller(Command<T> command) {
    Optional<RestanteException> refusal = command.refusalIn(gate.state());
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    long writesBefore = ThreadWrites.count();
    UnitOfWork work = open(List.of(command), true, UnitOfWork.RunMode.WITH_CALLER);
    Optional<Command<T>> rebuilt = command.rebuilt(work);
    if (rebuilt.isPresent()) {
      // The reads may have applied due transitions.
      write(work);
      return runWithCaller(rebuilt.get());
    }
    if (command.needsFlush()) {
      work.requireFlush();
    }
    T outcome = command.execute(work);
    write(work);
    ensureFlush(work, writesBefore);
    return outcome;
  }

  /**
   * Runs commands one after another in the caller's transaction. It first locks the resources of
   * all of them, in the order of locks. So their order causes no deadlock.
   *
   * @param bypass null if the transaction has none
   */
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void runAllWithCaller(List<Command<?>> deferred, LockBypass bypass) {
    List<Command<?>> commands = new ArrayList<>(deferred);
    if (bypass != null) {
      bypass.beforeLocks().forEach(command -> JoinedCommands.join(commands, command));
    }
    if (commands.size() > 1) {
      new UnitOfWork(factories, prepared, UnitOfWork.RunMode.WITH_CALLER)
          .lock(resources(commands), true);
    }
    commands.forEach(this::runWithCaller);
    if (bypass != null) {
      bypass.afterLocks();
    }
  }

  /**
   * Locks the resources of commands in the caller's transaction, as far as they are free. Returns
   * whether a command can now run without a wait.
   */
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public Predicate<Command<?>> lockIfFree(List<? extends Command<?>> commands) {
    UnitOfWork work = new UnitOfWork(factories, prepared, UnitOfWork.RunMode.WITH_CALLER);
    work.lock(resources(commands), false);
    return command -> work.lockedByOthers(command.resources()).isEmpty();
  }

  private static List<ResourceId> resources(List<? extends Command<?>> commands) {
    return commands.stream().flatMap(command -> command.resources().stream()).toList();
  }

  private UnitOfWork open(
      List<? extends Command<?>> commands, boolean waiting, UnitOfWork.RunMode run) {
    UnitOfWork work = new UnitOfWork(factories, prepared, run);
    commands.forEach(command -> command.declare(work));
    List<ResourceId> resources = resources(commands);
    work.lock(resources, waiting);
    work.read(expiryClock.read());
    Stream.concat(resources.stream().filter(work::isDeleted), work.deletedReferences())
        .forEach(deleted -> caches.evict(deleted.change()));
    work.open(outbox.lockOpen(work.declaredEvents()));
    return work;
  }

  /** Runs phase by phase. Returns the decisions in the order of the commands. */
  private static List<RequestDecision<WriteAnswer<?>>> execute(
      List<Command<?>> commands, UnitOfWork work, IdempotencyStore.KeptAnswers kept) {
    @SuppressWarnings({"unchecked", "rawtypes"}) // Filled below, with elements of this type.
    RequestDecision<WriteAnswer<?>>[] decisions = new RequestDecision[commands.size()];
    for (Command.Phase phase : Command.Phase.values()) {
      IntStream.range(0, decisions.length)
          .filter(i -> commands.get(i).phase() == phase)
          .forEach(i -> decisions[i] = execute(commands.get(i), work, kept));
    }
    return Arrays.asList(decisions);
  }

  private static RequestDecision<WriteAnswer<?>> execute(
      Command<?> command, UnitOfWork work, IdempotencyStore.KeptAnswers kept) {
    Optional<ResourceId> lockedByOthers = work.lockedByOthers(command.resources());
    if (lockedByOthers.isEmpty()) {
      if (command.needsFlush()) {
        work.requireFlush();
      }
      return RequestDecision.from(() -> answer(command, work, kept));
    }
    return command.waitsForLocks()
        ? RequestDecision.contended(lockedByOthers.get())
        : RequestDecision.refused(
            new RestanteException(
                ErrorCode.UNAVAILABLE,
                "Another transaction has locked the resource. Nothing was changed. Try again."));
  }

  private static <T> WriteAnswer<T> answer(
      Command<T> command, UnitOfWork work, IdempotencyStore.KeptAnswers kept) {
    return kept.answer(command.replay(), () -> command.execute(work), command::isDecided);
  }

  /** A duplicate or a stored answer may rest on a commit that is not on disk yet (ADR 94). */
  private void ensureFlush(UnitOfWork work, long writesBefore) {
    if (work.requiresFlush() && ThreadWrites.count() == writesBefore) {
      FlushMarker.write(entities);
    }
  }

  private void write(UnitOfWork work) {
    work.write();
    outbox.insert(work.intents());
    outbox.done(work.finishedEvents(), work.now());
    work.audits().forEach(audit::record);
    if (!work.afterCommit().isEmpty() || !work.notified().isEmpty()) {
      transaction.registerInterposedSynchronization(
          new AfterCommitAction(
              () -> {
                work.afterCommit().forEach(Runnable::run);
                work.notified().forEach(arrivals::committed);
              }));
    }
  }
}
