package io.restante.amqp.adapter;

import io.restante.amqp.Budget;
import io.restante.command.DeferredCommands;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.commit.QueuesAtCommit;
import io.restante.time.Deadline;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The sends and acknowledgements in the transaction of an application. All of them pass this class.
 *
 * <p>They are only in memory until the commit. After the flush of JPA, {@link QueuesAtCommit} and
 * {@link DeferredCommands} write them on the application's connection. So a crash leaves the
 * application's rows, the sends and the acknowledgements, or nothing of them.
 */
@ApplicationScoped
class CallersTransaction {

  /** How long the end of a transaction waits for its nacks, so that the next receive finds them. */
  static final Duration NACKS = Duration.ofSeconds(5);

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
    CompletableFuture<?> after(boolean isCommitted);
  }

  @Inject private DeferredCommands deferred;
  @Inject private QueuesAtCommit queues;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry registry;

  private final Budget memory =
      new Budget(Math.max(QueuesAtCommit.MOST_BYTES, Runtime.getRuntime().maxMemory() / 4));

  /** Creates this bean, and those that it calls. */
  void prepare() {
    queues.prepare();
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
   * Adds a command to the thread's transaction. Returns false if the transaction can only roll
   * back.
   *
   * @param then null if nothing follows
   * @throws RestanteException if the transaction or the node has no room for it
   */
  boolean add(OneItem command, Completion then) {
    try {
      Work work = work();
      work.count(command);
      if (command.atCommit() == null) {
        deferred.join(command);
      } else {
        queues.add(command.atCommit(), command);
      }
      // WildFly drops a synchronization without a word if the transaction was marked before.
      if (state() != State.ACTIVE) {
        work.freeMemory();
        return false;
      }
      return then == null || work.add(then);
    } catch (IllegalStateException ended) {
      return false;
    }
  }

  private Work work() {
    Work work = (Work) registry.getResource(Work.class);
    if (work == null) {
      work = new Work();
      registry.registerInterposedSynchronization(work);
      registry.putResource(Work.class, work);
    }
    return work;
  }

  /** After a timeout, another thread ends the transaction. */
  private final class Work implements Synchronization {
    private final List<Completion> completions = new ArrayList<>();
    private long bytes;
    private boolean ended;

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

    synchronized boolean add(Completion completion) {
      return !ended && completions.add(completion);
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
      CompletableFuture<?>[] settlements =
          completions.stream()
              .map(completion -> completion.after(status == Status.STATUS_COMMITTED))
              .toArray(CompletableFuture<?>[]::new);
      Waits.decision(CompletableFuture.allOf(settlements), Deadline.in(NACKS));
    }
  }
}
