package io.restante.adapter;

import io.restante.engine.command.AlternativeCommitPath;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.pool.CallersConnection;
import io.restante.platform.time.Deadline;
import io.restante.transaction.lastresource.CommitFindings;
import io.restante.transaction.lastresource.CommitPath;
import io.restante.transaction.lastresource.DatabaseOutages;
import io.restante.transaction.lastresource.InFlightCommit;
import io.restante.transaction.lastresource.PreparedCommits;
import io.restante.transaction.lastresource.TransactionDecision;
import io.restante.transaction.lastresource.table.ApplicationDatabases;
import io.restante.transaction.lastresource.table.DecidingTransaction;
import io.restante.transaction.lastresource.table.EnlistedResources;
import jakarta.transaction.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Chooses how an application's transaction commits its messages, by the resources that are enlisted
 * after the flush of JPA. If a datasource can be the logging last resource, this class inserts the
 * decision row there, and waits until the messages are prepared (ADR 64).
 */
final class CommitPathChooser implements AlternativeCommitPath {
  private static final Duration PREPARE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration EARLIER_COMMITS_TIMEOUT = Duration.ofSeconds(10);

  private final CommitProtocol protocol;
  private final CallersConnection connection;
  private final List<TransactedOperation> writes = new ArrayList<>();
  private final List<DatabaseOutages.ReceivedMessageId> received = new ArrayList<>();
  private volatile Owner owner = Owner.NO_BEAN;
  private String obstacle;
  private volatile CommitPath path;
  private volatile boolean isPrepared;
  private volatile RestanteException outage;
  private volatile String datasource;
  private TransactionDecision decision;
  private InFlightCommit open;
  private boolean hasEnded;

  /** Whose transaction it is. */
  enum Owner {
    NO_BEAN,
    ONE_SLOT,
    SEVERAL_SLOTS
  }

  /**
   * What all transactions use.
   *
   * @param isActive whether the thread's transaction can still commit
   */
  record CommitProtocol(
      PreparedCommits commits,
      ApplicationDatabases databases,
      CommitFindings findings,
      DatabaseOutages outages,
      BooleanSupplier isActive) {
    /** Waits until some writes cannot overtake earlier sends of this thread. */
    void awaitEarlierCommits(List<TransactedOperation> writes, String database) {
      Set<ResourceId> targets =
          writes.stream()
              .filter(TransactedOperation::isSend)
              .flatMap(send -> send.resources().stream())
              .collect(Collectors.toSet());
      if (BoundedWait.decision(
                  commits.earlierCommits(CurrentWriter.current(), database, targets),
                  Deadline.in(EARLIER_COMMITS_TIMEOUT))
              .refusal()
          != null) {
        throw new RestanteException(
            ErrorCode.UNAVAILABLE,
            "An earlier commit of this thread is not finished, and must not be overtaken. Nothing was changed. If this lasts, see GET /admin/commits.");
      }
    }
  }

  CommitPathChooser(CommitProtocol protocol, CallersConnection connection) {
    this.protocol = protocol;
    this.connection = connection;
  }

  void add(TransactedOperation write, Owner of) {
    writes.add(write);
    owner = of == Owner.NO_BEAN ? owner : of;
  }

  synchronized void noteReceived(DatabaseOutages.ReceivedMessageId message) {
    received.add(message);
  }

  @Override
  public boolean take() {
    try {
      path = choose();
    } catch (RestanteException refusal) {
      outage = refusal.code() == ErrorCode.UNAVAILABLE ? refusal : null;
      throw refusal;
    }
    if (path != null) {
      protocol.findings().count(path);
    }
    return isPrepared;
  }

  @Override
  public Optional<String> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  /** Returns the path, or null if the transaction has none. */
  CommitPath path() {
    return path;
  }

  boolean isOfBean() {
    return owner != Owner.NO_BEAN;
  }

  boolean hasMetOutage() {
    return outage != null;
  }

  /** Returns the outage that has stopped the preparation, or null. */
  RestanteException outage() {
    return outage;
  }

  /** Returns the JNDI name of the datasource that decides, or null. */
  String datasource() {
    return datasource;
  }

  /** Returns the commit if it is known to be prepared, or null. */
  synchronized InFlightCommit prepared() {
    return isPrepared ? open : null;
  }

  /** Notes the end of the transaction. After a timeout, another thread does this. */
  synchronized void end(int status) {
    hasEnded = true;
    if (decision == null) {
      return;
    }
    DecidingTransaction.CommitReport report = decision.end(status == Status.STATUS_COMMITTED);
    if (open != null) {
      if (isPrepared
          && report.failure() != null
          && DatabaseOutages.isLostConnection(report.failure())
          && protocol.outages().noteLoss(received)) {
        open.countLoss();
      }
      open.report(
          new DecidingTransaction.CommitReport(
              report.isCommitted(),
              report.isCertain() && connection.isCommitted(status),
              report.failure(),
              report.mayBeAborted()));
    }
  }

  private CommitPath choose() {
    String refusal = refusalOfAnyDatasource();
    EnlistedResources enlisted = protocol.databases().ofTransaction().enlisted(refusal);
    if (enlisted instanceof EnlistedResources.OfApplication own) {
      prepare(protocol.commits().newDecision(own));
      return CommitPath.OWN_DATASOURCE;
    }
    if (enlisted instanceof EnlistedResources.Unfit unfit) {
      return unfit(unfit);
    }
    if (refusal == null && gainsByPreparation()) {
      prepare(protocol.commits().newDecision((EnlistedResources.OfRestante) enlisted));
      return CommitPath.RESTANTE_DS_PREPARED;
    }
    protocol.awaitEarlierCommits(writes, null);
    return CommitPath.RESTANTE_DS;
  }

  private String refusalOfAnyDatasource() {
    if (!protocol.commits().isLoaded()) {
      return "The database of Restante was restored. Try again after the installation is resumed.";
    }
    return connection.mayHaveLocks()
        ? "It also uses a session bean of Restante or the inbox, which need the application's tables on RestanteDS."
        : null;
  }

  /**
   * Without it, the commits of a bean would hold the lock of a topic or group one after another.
   */
  private boolean gainsByPreparation() {
    return owner == Owner.SEVERAL_SLOTS
        && writes.stream().anyMatch(write -> write.atCommit() == null)
        && writes.stream().noneMatch(TransactedOperation::hasKey);
  }

  private CommitPath unfit(EnlistedResources.Unfit resources) {
    obstacle = resources.obstacle();
    protocol.awaitEarlierCommits(writes, null);
    return resources.isXa() ? CommitPath.TWO_PHASES : null;
  }

  private void prepare(TransactionDecision deciding) {
    PreparedCommit commit = deciding.commit();
    protocol.awaitEarlierCommits(writes, commit.database());
    datasource = commit.datasource();
    deciding.insert();
    InFlightCommit begun = begin(deciding);
    RestanteException refusal =
        BoundedWait.decision(begun.prepared(), Deadline.in(PREPARE_TIMEOUT)).refusal();
    if (refusal != null) {
      begun.abandon();
      throw refusal.code() == ErrorCode.UNKNOWN_OUTCOME
          ? new RestanteException(
              ErrorCode.UNAVAILABLE,
              "Restante's database did not answer in time, so the transaction is rolled back. Try again.")
          : refusal;
    }
    isPrepared = true;
    protocol.commits().share(deciding);
  }

  private synchronized InFlightCommit begin(TransactionDecision deciding) {
    deciding.watchCommit(!hasEnded && protocol.isActive().getAsBoolean());
    decision = deciding;
    open =
        protocol
            .commits()
            .prepare(
                deciding.commit(),
                deciding.lookup(),
                new PreparedCommits.Writer(
                    CurrentWriter.current(), owner == Owner.NO_BEAN, CurrentWriter.batchEnd()),
                List.copyOf(writes));
    return open;
  }
}
