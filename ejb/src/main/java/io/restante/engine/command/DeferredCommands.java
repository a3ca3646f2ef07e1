package io.restante.engine.command;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.CallersConnection;
import io.restante.platform.database.pool.ConnectionPools;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The commands that run when the caller's transaction commits. They run together, so that {@link
 * CommandTransaction#runAllWithCaller} can keep the order of locks. They are part of this
 * transaction, so a crash leaves all of them or none.
 */
@ApplicationScoped
public class DeferredCommands {

  @Inject private CommandTransaction transaction;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry registry;

  /** Creates this bean, so that a thread of another application does not. */
  public void prepare() {}

  /** Adds a command to the current transaction. If it is refused, the commit fails. */
  public void add(Command<?> command) {
    batch().commands.add(command);
  }

  /** Adds a command that may share its statements with the commands before it. */
  public void join(Command<?> command) {
    JoinedCommands.join(batch().commands, command);
  }

  /**
   * Adds a step that runs just before the current transaction commits: after the flush of JPA, and
   * after its commands. If the step throws, the commit fails.
   */
  public void runLast(Runnable step) {
    batch().lastSteps.add(step);
  }

  /** Returns the bypass of the current transaction. It has only one, which the first call makes. */
  public <B extends LockBypass> B bypass(Class<B> type, Supplier<B> first) {
    Batch batch = batch();
    if (batch.bypass == null) {
      batch.bypass = first.get();
    }
    return type.cast(batch.bypass);
  }

  /**
   * Returns the alternative commit path for the writes that are added now. The first call makes it.
   */
  public <D extends AlternativeCommitPath> D alternativePath(Class<D> type, Supplier<D> first) {
    Batch batch = batch();
    if (batch.alternativePath == null) {
      batch.alternativePath = first.get();
    }
    return type.cast(batch.alternativePath);
  }

  private Batch batch() {
    Batch batch = (Batch) registry.getResource(Batch.class);
    // A synchronization of the caller may add a command after the batch has run.
    if (batch == null || batch.begun) {
      batch = new Batch(ConnectionPools.joinCaller());
      registry.registerInterposedSynchronization(batch);
      registry.putResource(Batch.class, batch);
    }
    return batch;
  }

  private void run(
      List<Command<?>> commands, LockBypass bypass, AlternativeCommitPath alternativePath) {
    try {
      transaction.runAllWithCaller(commands, bypass);
    } catch (RuntimeException failure) {
      if (DatabaseErrors.isOfSecondDatasource(failure)) {
        throw new RestanteException(
            ErrorCode.UNSUPPORTED_CAPABILITY,
            Optional.ofNullable(alternativePath)
                    .flatMap(AlternativeCommitPath::obstacle)
                    .orElse(
                        "RestanteDS cannot join this transaction, probably because it has used a second datasource that is not XA. Let the application's tables use java:jboss/datasources/RestanteDS.")
                + " See the guide \"Move from Artemis\".");
      }
      throw TransactionRetry.translate(failure);
    }
  }

  private final class Batch implements Synchronization {
    private final List<Command<?>> commands = new ArrayList<>();
    private final List<Runnable> lastSteps = new ArrayList<>();
    private final CallersConnection connection;
    private volatile LockBypass bypass;
    private AlternativeCommitPath alternativePath;
    private boolean isLast;
    private boolean begun;
    private boolean ended;

    private Batch(CallersConnection connection) {
      this.connection = connection;
    }

    /**
     * Registers itself again at first. So the commands run after the flush of each entity manager,
     * also of one that has joined the transaction later, and hold no lock during it.
     */
    @Override
    public void beforeCompletion() {
      if (isLast) {
        begun = true;
        boolean hasWrites = !commands.isEmpty() || bypass != null || alternativePath != null;
        if (hasWrites && (alternativePath == null || !alternativePath.take())) {
          connection.noteLocks();
          run(commands, bypass, alternativePath);
        }
        lastSteps.forEach(Runnable::run);
      } else {
        isLast = true;
        registry.registerInterposedSynchronization(this);
      }
    }

    /** This object is registered twice, and so it is called twice. */
    @Override
    public void afterCompletion(int status) {
      if (bypass != null && !ended) {
        ended = true;
        bypass.afterCompletion(connection.isCommitted(status));
      }
    }
  }
}
