package io.restante.adapter;

import io.restante.command.DeferredCommands;
import io.restante.config.Budget;
import io.restante.config.HeapShare;
import io.restante.database.pool.CallersConnection;
import io.restante.database.pool.Pools;
import io.restante.decision.CommitFindings;
import io.restante.decision.DatabaseOutages;
import io.restante.decision.PreparedCommits;
import io.restante.decision.table.ApplicationDatabases;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.jms.spi.Engine;
import io.restante.queue.commit.QueuesAtCommit;
import io.restante.resource.Amount;
import io.restante.resource.ResourceId;
import io.restante.time.Deadline;
import io.restante.time.StopLimit;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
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

/**
 * The sends and acknowledgements in the transaction of an application. All of them pass this class.
 *
 * <p>They are only in memory until the commit. After the flush of JPA, {@link QueuesAtCommit} and
 * {@link DeferredCommands} write them on the application's connection. So a crash leaves the
 * application's rows, the sends and the acknowledgements, or nothing of them. With another
 * datasource, {@link PathChoice} prepares them instead.
 */
@ApplicationScoped
class CallersTransaction {

  /** How long the end of a transaction waits for its nacks, so that the next receive finds them. */
  static final Duration NACKS = Duration.ofSeconds(5);

  /** How long a transaction outside a bean waits for its finish, so that it can read its sends. */
  private static final Duration FINISH = Duration.ofSeconds(1);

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
    CompletableFuture<?> after(End end);
  }

  /**
   * The end of a transaction.
   *
   * @param isCommitted false also if the outcome is unknown. A prepared commit can contradict it
   * @param sent what the transaction has sent to each target
   */
  record End(boolean isCommitted, Map<Address, Amount> sent, PathChoice choice) {}

  @Inject private DeferredCommands deferred;
  @Inject private QueuesAtCommit queues;
  @Inject private PreparedCommits commits;
  @Inject private ApplicationDatabases databases;
  @Inject private CommitFindings findings;
  @Inject private DatabaseOutages outages;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry registry;

  private final Budget memory = HeapShare.waitingWrites();
  private volatile PathChoice.Protocol protocol;
  private volatile boolean pausesBeans;

  /** Creates this bean, and those that it calls. */
  void prepare() {
    queues.prepare();
    protocol =
        new PathChoice.Protocol(
            commits, databases, findings, outages, () -> state() == State.ACTIVE);
    pausesBeans = outages.pausesBeans();
  }

  DatabaseOutages outages() {
    return outages;
  }

  /** Returns a pause for one bean, or null if beans do not pause. */
  OutagePause newPause() {
    return pausesBeans ? new OutagePause(databases, outages) : null;
  }

  /** Waits until a send without a transaction cannot overtake the earlier commits of its thread. */
  void awaitEarlierCommits(OneItem send) {
    protocol.awaitEarlierCommits(List.of(send), null);
  }

  /** Gives the prepared commits a moment to end. Another node or the next start ends the others. */
  void stop() {
    Waits.decision(commits.allEnded(), StopLimit.FINISHES.fromNow());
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
   * Adds a send to the thread's transaction. Returns false if the transaction can only roll back.
   *
   * @throws RestanteException if the transaction or the node has no room for it
   */
  boolean send(OneItem command, Amount size) {
    return add(
        command, PathChoice.Owner.NO_BEAN, (work, choice) -> work.tally(command.resource(), size));
  }

  /** Adds an acknowledgement, as {@link #send} adds a send. */
  boolean acknowledge(
      OneItem command, DatabaseOutages.Message message, PathChoice.Owner owner, Completion then) {
    return add(
        command,
        owner,
        (work, choice) -> {
          choice.noteReceived(message);
          return work.add(choice, then);
        });
  }

  private boolean add(
      OneItem command, PathChoice.Owner owner, BiPredicate<Work, PathChoice> lastStep) {
    try {
      Work work = work();
      work.count(command);
      if (command.atCommit() == null) {
        deferred.join(command);
      } else {
        queues.add(command.atCommit(), command);
      }
      PathChoice choice = deferred.detour(PathChoice.class, work::newChoice);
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

  private Work work() {
    Work work = (Work) registry.getResource(Work.class);
    if (work == null) {
      if (registry.getResource(Engine.LOCAL_TRANSACTION) != null) {
        // The thread may already hold a connection of RestanteDS, in another transaction.
        Pools.keepOwn();
      }
      work = new Work(Pools.joinCaller());
      registry.registerInterposedSynchronization(work);
      registry.putResource(Work.class, work);
    }
    return work;
  }

  /** After a timeout, another thread ends the transaction. */
  private final class Work implements Synchronization {
    private final List<Map.Entry<Completion, PathChoice>> completions = new ArrayList<>();
    private final Map<Address, Amount> sent = new HashMap<>();
    private final CallersConnection connection;

    /**
     * It has a second one if a synchronization of the application sends after the first has run.
     */
    private final List<PathChoice> choices = new CopyOnWriteArrayList<>();

    private long bytes;
    private boolean ended;

    Work(CallersConnection connection) {
      this.connection = connection;
    }

    synchronized boolean tally(Address target, Amount more) {
      if (!ended) {
        sent.merge(target, more, Amount::plus);
      }
      return !ended;
    }

    synchronized void count(OneItem command) {
      long more = command.size().bytes();
      if (ended) {
        throw new IllegalStateException("The transaction has ended.");
      }
      if (bytes + more > QueuesAtCommit.MOST_BYTES) {
        throw QueuesAtCommit.tooLarge();
      }
      if (!memory.take(more)) {
        throw new RestanteException(
            ErrorCode.OVERLOADED,
            "The open transactions on this node have too many bytes. Try again.");
      }
      bytes += more;
    }

    PathChoice newChoice() {
      PathChoice choice = new PathChoice(protocol, connection);
      choices.add(choice);
      return choice;
    }

    synchronized boolean add(PathChoice choice, Completion completion) {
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
              .map(each -> each.getKey().after(new End(isCommitted, sent, each.getValue())))
              .toArray(CompletableFuture<?>[]::new);
      Waits.decision(CompletableFuture.allOf(settlements), Deadline.in(NACKS));
      if (choices.stream().noneMatch(PathChoice::isOfBean)) {
        Deadline deadline = Deadline.in(isCommitted ? FINISH : NACKS);
        choices.stream()
            .map(PathChoice::prepared)
            .filter(Objects::nonNull)
            .forEach(commit -> Waits.decision(commit.end(), deadline));
      }
    }
  }
}
