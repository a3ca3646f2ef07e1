package io.restante.queue.commit;

import io.micrometer.core.instrument.Counter;
import io.restante.engine.command.Command;
import io.restante.engine.command.DeferredCommands;
import io.restante.engine.command.LockBypass;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.RowLock;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.platform.time.ExpiryClock;
import io.restante.queue.intake.DeferredQueueWrite;
import io.restante.queue.intake.IntakeStore;
import io.restante.queue.store.MessageStore;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/**
 * Buffers sends to queues and acknowledgements in memory, and writes them when the caller's
 * transaction commits.
 *
 * <p>Order of locks, after the flush of JPA: the gates, shared and without a wait; the resources of
 * the commands that need their locks; the rows of acknowledged messages, by ascending key. A crash
 * before the commit leaves nothing. A crash after it leaves marks and rows of the intake, which any
 * node finishes and takes in.
 */
@ApplicationScoped
public class QueueWriteBuffer {
  /** The most bytes that a transaction may keep in memory. */
  public static final long MAX_BYTES = 64L << 20;

  private static final MetricDefinition WRITES =
      new MetricDefinition(
          "restante_queue_writes_at_commit",
          "Sends and acknowledgements at the commit of an application, by whether they locked their queue");

  @Inject private DeferredCommands deferred;
  @Inject private IntakeCoordinator queues;
  @Inject private IntakeStore intake;
  @Inject private MessageStore messages;
  @Inject private DispatchGate dispatch;
  @Inject private MeterFactory meters;
  @Inject private ExpiryClock clock;

  @PersistenceContext private EntityManager entities;

  private final AtomicLong lastNumber = new AtomicLong();
  private Dependencies parts;

  /**
   * What the writes of all transactions use.
   *
   * @param numbers returns the next number of the intake at a time
   * @param writes the counters, by whether the writes took the lock
   */
  record Dependencies(
      IntakeCoordinator queues,
      IntakeStore intake,
      MessageStore messages,
      DispatchGate dispatch,
      ExpiryClock clock,
      ToLongFunction<Instant> numbers,
      Map<Boolean, Counter> writes) {}

  @PostConstruct
  void start() {
    parts =
        new Dependencies(
            queues,
            intake,
            messages,
            dispatch,
            clock,
            this::nextNumber,
            Map.of(
                true, meters.counter(WRITES, "locked", "true"),
                false, meters.counter(WRITES, "locked", "false")));
  }

  /**
   * Creates this bean and the one that it calls, so that a thread of another application does not.
   */
  public void prepare() {
    deferred.prepare();
  }

  /**
   * Adds a write to the current transaction. If it is refused, the commit fails.
   *
   * @param locking runs the command of the write, if that needs the lock, and throws its refusal
   * @throws RestanteException RESOURCE_EXHAUSTED if the transaction has too many bytes
   */
  public void add(DeferredQueueWrite write, Command<?> locking) {
    deferred.bypass(BufferedWrites.class, BufferedWrites::new).add(write, locking);
  }

  /**
   * Notes that more commits follow the current transaction until a batch of deliveries ends. So
   * waiting consumers get the messages of all of them together.
   */
  public void gatherUntil(CompletableFuture<Void> batchEnd) {
    deferred.bypass(BufferedWrites.class, BufferedWrites::new).batchEnd = batchEnd;
  }

  /** Returns the refusal of a transaction with more than {@link #MAX_BYTES}. */
  public static RestanteException tooLarge() {
    return new RestanteException(
        ErrorCode.RESOURCE_EXHAUSTED, "A transaction may send at most 64 MiB. Commit earlier.");
  }

  private long nextNumber(Instant now) {
    long micros = TimeUnit.MILLISECONDS.toMicros(now.toEpochMilli());
    return lastNumber.updateAndGet(last -> Math.max(last + 1, micros));
  }

  /** The writes of one transaction, by ascending queue. */
  private final class BufferedWrites implements LockBypass {
    private final Map<Long, TransactedQueueWrites> ofQueues = new ConcurrentSkipListMap<>();
    private volatile CompletableFuture<Void> batchEnd = CompletableFuture.completedFuture(null);
    private long bytes;

    void add(DeferredQueueWrite write, Command<?> locking) {
      long more = locking.size().bytes();
      if (bytes + more > MAX_BYTES) {
        throw tooLarge();
      }
      bytes += more;
      ofQueues
          .computeIfAbsent(
              write.queue().id(), id -> new TransactedQueueWrites(parts, write.queue()))
          .add(write, locking);
    }

    @Override
    public List<Command<?>> beforeLocks() {
      RowLock.requireFreshReads(entities);
      List<Command<?>> locking = new ArrayList<>();
      // The writes to a deleted queue go to its successor, and later ones must not overtake them.
      boolean hasSuccessor =
          ofQueues.values().stream().map(TransactedQueueWrites::address).distinct().count()
              < ofQueues.size();
      ofQueues.values().forEach(writes -> locking.addAll(writes.beforeLocks(hasSuccessor)));
      return locking;
    }

    @Override
    public void afterLocks() {
      ofQueues.values().forEach(TransactedQueueWrites::afterLocks);
    }

    @Override
    public void afterCompletion(boolean isCommitted) {
      ofQueues.values().forEach(writes -> writes.afterCompletion(isCommitted, batchEnd));
    }
  }
}
