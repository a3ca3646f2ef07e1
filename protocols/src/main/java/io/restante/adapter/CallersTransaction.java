package io.restante.adapter;

import io.restante.engine.command.DeferredCommands;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.jms.spi.Engine;
import io.restante.platform.config.HeapShare;
import io.restante.platform.config.MemoryBudget;
import io.restante.platform.database.pool.CallersConnection;
import io.restante.platform.database.pool.ConnectionPools;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ShutdownTimeout;
import io.restante.queue.commit.QueueWriteBuffer;
import io.restante.transaction.lastresource.CommitFindings;
import io.restante.transaction.lastresource.DatabaseOutages;
import io.restante.transaction.lastresource.PreparedCommits;
import io.restante.transaction.lastresource.table.ApplicationDatabases;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Collects the sends and acknowledgements in the JTA transaction of an application. All of them
 * pass this class.
 *
 * <p>They are only in memory until the commit. After the flush of JPA, {@link QueueWriteBuffer} and
 * {@link DeferredCommands} write them on the application's connection. So a crash leaves the
 * application's rows, the sends and the acknowledgements, or nothing of them. With another
 * datasource, {@link CommitPathChooser} prepares them instead.
 */
@ApplicationScoped
class CallersTransaction {

  /** How long the end of a transaction waits for its nacks, so that the next receive finds them. */
  static final Duration NACK_TIMEOUT = Duration.ofSeconds(5);

  /** How long a transaction outside a bean waits for its finish, so that it can read its sends. */
  private static final Duration FINISH_TIMEOUT = Duration.ofSeconds(1);

  /** The state of the thread's transaction. */
  enum State {
    /** There is none, or it is committed, and its observers run. */
    NONE,
    ACTIVE,
    /** The application has asked for a rollback. */
    MARKED,
    /** It is rolled back, for example after a timeout. */
    ENDED
  }

  /** What follows the end of a transaction. */
  interface Completion {
    CompletableFuture<?> after(TransactionEnd end);
  }

  /**
   * The end of a transaction.
   *
   * @param isCommitted false also if the outcome is unknown. A prepared commit can contradict it
   * @param sent what the transaction has sent to each target
   */
  record TransactionEnd(
      boolean isCommitted, Map<Address, MessageVolume> sent, CommitPathChooser choice) {}

  @Inject private DeferredCommands deferred;
  @Inject private QueueWriteBuffer queues;
  @Inject private PreparedCommits commits;
  @Inject private ApplicationDatabases databases;
  @Inject private CommitFindings findings;
  @Inject private DatabaseOutages outages;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry registry;

  @Resource(lookup = "java:jboss/TransactionManager")
  private TransactionManager transactions;

  private final MemoryBudget memory = HeapShare.waitingWrites();
  private volatile CommitPathChooser.CommitProtocol protocol;

  /** Creates this bean, and those that it calls. */
  void prepare() {
    queues.prepare();
    protocol =
        new CommitPathChooser.CommitProtocol(
            commits, databases, findings, outages, () -> state() == State.ACTIVE);
  }

  DatabaseOutages outages() {
    return outages;
  }

  /** Returns a pause for one bean. */
  OutagePause newPause() {
    return new OutagePause(databases, outages);
  }

  /** Waits until a send without a transaction cannot overtake the earlier commits of its thread. */
  void awaitEarlierCommits(TransactedOperation send) {
    protocol.awaitEarlierCommits(List.of(send), null);
  }

  /** Gives the prepared commits a moment to end. Another node or the next start ends the others. */
  void stop() {
    BoundedWait.decision(commits.allEnded(), ShutdownTimeout.FINISHES.fromNow());
  }

  void beforeReceive(ResourceId source) {
    commits.beforeReceive(source);
  }

  State state() {
    return switch (registry.getTransactionStatus()) {
      case Status.STATUS_NO_TRANSACTION, Status.STATUS_COMMITTED -> State.NONE;
      case Status.STATUS_ACTIVE -> State.ACTIVE;
      case Status.STATUS_MARKED_ROLLBACK -> State.MARKED;
      default -> State.ENDED;
    };
  }

  /**
   * Returns an action that marks the thread's transaction for rollback, also from within another.
   */
  Runnable rollbackMarker() {
    Transaction current;
    try {
      current = transactions.getTransaction();
    } catch (SystemException failure) {
      throw new IllegalStateException(failure);
    }
    return () -> {
      try {
        if (current.getStatus() == Status.STATUS_ACTIVE) {
          current.setRollbackOnly();
        }
      } catch (SystemException failure) {
        throw new IllegalStateException(failure);
      }
    };
  }

  /**
   * Adds a send to the thread's transaction. Returns false if the transaction can only roll back.
   *
   * @throws RestanteException if the transaction or the node has no room for it
   */
  boolean send(TransactedOperation command, MessageVolume size) {
    return add(
        work -> command.numbered(work.nextSend()),
        CommitPathChooser.Owner.NO_BEAN,
        (work, choice) -> work.tally(command.resource(), size));
  }

  /** Adds an acknowledgement, as {@link #send} adds a send. */
  boolean acknowledge(
      TransactedOperation command,
      DatabaseOutages.ReceivedMessageId message,
      CommitPathChooser.Owner owner,
      Completion then) {
    return add(
        work -> command,
        owner,
        (work, choice) -> {
          choice.noteReceived(message);
          return work.add(choice, then);
        });
  }

  private boolean add(
      Function<TransactionWork, TransactedOperation> operation,
      CommitPathChooser.Owner owner,
      BiPredicate<TransactionWork, CommitPathChooser> lastStep) {
    try {
      TransactionWork work = work();
      TransactedOperation command = operation.apply(work);
      work.count(command);
      if (command.atCommit() == null) {
        deferred.join(command);
      } else {
        queues.add(command.atCommit(), command);
        if (owner != CommitPathChooser.Owner.NO_BEAN) {
          queues.gatherUntil(CurrentWriter.batchEnd());
        }
      }
      CommitPathChooser choice = deferred.alternativePath(CommitPathChooser.class, work::newChoice);
      choice.add(command, owner);
      // WildFly drops a synchronization without a word if the transaction was marked before.
      if (state() != State.ACTIVE) {
        work.freeMemory();
        return false;
      }
      return lastStep.test(work, choice);
    } catch (IllegalStateException ended) {
      return false;
    }
  }

  private TransactionWork work() {
    TransactionWork work = (TransactionWork) registry.getResource(TransactionWork.class);
    if (work == null) {
      if (registry.getResource(Engine.LOCAL_TRANSACTION) != null) {
        // The thread may already hold a connection of RestanteDS, in another transaction.
        ConnectionPools.keepOwn();
      }
      work = new TransactionWork(ConnectionPools.joinCaller());
      registry.registerInterposedSynchronization(work);
      registry.putResource(TransactionWork.class, work);
    }
    return work;
  }

  /** After a timeout, another thread ends the transaction. */
  private final class TransactionWork implements Synchronization {
    private final List<Map.Entry<Completion, CommitPathChooser>> completions = new ArrayList<>();
    private final Map<Address, MessageVolume> sent = new HashMap<>();
    private final CallersConnection connection;

    /**
     * It has a second one if a synchronization of the application sends after the first has run.
     */
    private final List<CommitPathChooser> choices = new CopyOnWriteArrayList<>();

    private long bytes;
    private int sends;
    private boolean ended;

    TransactionWork(CallersConnection connection) {
      this.connection = connection;
    }

    /** A send that throws gets no number, so this one counts only in {@link #tally}. */
    synchronized int nextSend() {
      return sends + 1;
    }

    synchronized boolean tally(Address target, MessageVolume more) {
      if (!ended) {
        sends++;
        sent.merge(target, more, MessageVolume::plus);
      }
      return !ended;
    }

    synchronized void count(TransactedOperation command) {
      long more = command.size().bytes();
      if (ended) {
        throw new IllegalStateException("The transaction has ended.");
      }
      if (bytes + more > QueueWriteBuffer.MAX_BYTES) {
        throw QueueWriteBuffer.tooLarge();
      }
      if (!memory.take(more)) {
        throw new RestanteException(
            ErrorCode.OVERLOADED,
            "The open transactions on this node have too many bytes. Try again.");
      }
      bytes += more;
    }

    CommitPathChooser newChoice() {
      CommitPathChooser choice = new CommitPathChooser(protocol, connection);
      choices.add(choice);
      return choice;
    }

    synchronized boolean add(CommitPathChooser choice, Completion completion) {
      return !ended && completions.add(Map.entry(completion, choice));
    }

    synchronized void freeMemory() {
      memory.add(-bytes);
      bytes = 0;
    }

    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
      synchronized (this) {
        ended = true;
        freeMemory();
      }
      choices.forEach(choice -> choice.end(status));
      boolean isCommitted = connection.isCommitted(status);
      CompletableFuture<?>[] settlements =
          completions.stream()
              .map(
                  each ->
                      each.getKey().after(new TransactionEnd(isCommitted, sent, each.getValue())))
              .toArray(CompletableFuture<?>[]::new);
      BoundedWait.decision(CompletableFuture.allOf(settlements), Deadline.in(NACK_TIMEOUT));
      if (choices.stream().noneMatch(CommitPathChooser::isOfBean)) {
        Deadline deadline = Deadline.in(isCommitted ? FINISH_TIMEOUT : NACK_TIMEOUT);
        choices.stream()
            .map(CommitPathChooser::prepared)
            .filter(Objects::nonNull)
            .forEach(commit -> BoundedWait.decision(commit.end(), deadline));
      }
    }
  }
}
