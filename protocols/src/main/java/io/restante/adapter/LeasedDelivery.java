package io.restante.adapter;

import io.restante.engine.command.prepared.CommitOutcome;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.MessageVolume;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.inbox.service.MdbDelivery;
import io.restante.jms.spi.Delivery;
import io.restante.platform.time.Deadline;
import io.restante.protocol.lease.ConsumerLeases;
import io.restante.protocol.resource.OutboundDelivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import io.restante.transaction.lastresource.CommitPath;
import io.restante.transaction.lastresource.DatabaseOutages;
import io.restante.transaction.lastresource.InFlightCommit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Settles one leased message of a JMS consumer or an MDB, at once or by the outcome of the
 * application's transaction.
 */
final class LeasedDelivery implements Delivery {

  private static final Logger LOG = Logger.getLogger(LeasedDelivery.class);
  private static final Duration ACKNOWLEDGE_TIMEOUT = Duration.ofSeconds(30);

  /** How long a message waits after its target has refused for now. */
  private static final Duration POSTPONE_DELAY = Duration.ofSeconds(2);

  private final ConsumerSource source;
  private final CallersTransaction transaction;
  private final ConsumerLeases.Lease lease;
  private final DeliveryBatches.Batch.Member inBatch;
  private final byte[] message;
  private final DatabaseOutages.ReceivedMessageId identity;
  private final MdbDelivery inbox;
  private final AtomicBoolean settled = new AtomicBoolean();
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private volatile boolean joined;
  private volatile long begin;

  /** Null unless the delivery goes to a bean. */
  private volatile OutagePause pause;

  private volatile Supplier<List<String>> datasources = List::of;
  private volatile CallersTransaction.TransactionEnd end;
  private volatile TransactedOperation acknowledgement;
  private volatile ReportedFailure reported;

  /** A failure that the bean or its guard has given to the inbox, and may not have thrown. */
  private record ReportedFailure(Throwable error, FailedDelivery judged) {}

  LeasedDelivery(
      ConsumerSource source,
      CallersTransaction transaction,
      ConsumerLeases.Lease lease,
      OutboundDelivery message,
      DeliveryBatches.Batch.Member inBatch) {
    this.source = source;
    this.transaction = transaction;
    this.lease = lease;
    this.message = message.sections().array();
    this.identity = source.identify(message);
    this.inBatch = inBatch;
    this.inbox =
        new MdbDelivery(
            source.feedAddress(),
            message.redrive() == null ? null : source.address() + " " + message.redrive(),
            this::report);
    var unused = done.whenComplete((nothing, failure) -> inBatch.settled());
  }

  /** Returns a stage that completes when the message is settled, or that has failed. */
  CompletableFuture<Void> done() {
    return done;
  }

  /** Keeps the acknowledgement of this message for its transaction. */
  void prepare(Function<String, TransactedOperation> ofToken) {
    acknowledgement = ofToken.apply(lease.token());
  }

  @Override
  public byte[] message() {
    return message;
  }

  @Override
  public Optional<Failure> traced(Supplier<Optional<Failure>> call) {
    return inbox.run(() -> source.traced(message, call));
  }

  @Override
  public void acknowledge() {
    AdapterErrors.translated(
        () ->
            transaction.state() == CallersTransaction.State.NONE
                ? acknowledgeNow().require()
                : addToTransaction(CommitPathChooser.Owner.NO_BEAN, this::afterReceive));
  }

  /** After a timeout, the message comes again at once, however long the bean still works. */
  @Override
  public void join(Runnable onTimeout) {
    if (settled.get()) {
      // The engine has released the message at its stop.
      throw AdapterErrors.of(ApplicationAccess.stopping());
    }
    CurrentWriter.beginDelivery(source.address(), source.hasOneSlot(), inBatch.begin());
    begin = System.nanoTime();
    pause = source.pause();
    if (transaction.state() != CallersTransaction.State.NONE) {
      joined = true;
      inbox.rollsBackBy(transaction.rollbackMarker());
      datasources = pause.watch();
      Thread ofBean = Thread.currentThread();
      AdapterErrors.translated(
          () ->
              addToTransaction(
                  source.hasOneSlot()
                      ? CommitPathChooser.Owner.ONE_SLOT
                      : CommitPathChooser.Owner.SEVERAL_SLOTS,
                  ended -> {
                    end = ended;
                    if (!ended.isCommitted() && !Thread.currentThread().equals(ofBean)) {
                      onTimeout.run();
                      var unused = nack(CommitOutcome.ROLLBACK, FailedDelivery.TIMED_OUT);
                    }
                    return CompletableFuture.completedFuture(null);
                  }));
    }
  }

  @Override
  public Optional<Delivery.Failure> finish(Throwable ofBean, Throwable ofCommit) {
    return finish(ofBean, ofCommit, false);
  }

  @Override
  public Optional<Delivery.Failure> finishInAnyOrder(Throwable ofBean, Throwable ofCommit) {
    return finish(ofBean, ofCommit, true);
  }

  private Optional<Delivery.Failure> finish(
      Throwable ofBean, Throwable ofCommit, boolean mayPostpone) {
    CurrentWriter.endDelivery();
    if (end != null && end.isCommitted()) {
      pause.noteSuccess(datasources.get());
    }
    InFlightCommit prepared = end == null ? null : end.choice().prepared();
    if (prepared != null) {
      return finishPrepared(prepared, ofCommit);
    }
    if (end != null && end.isCommitted()) {
      var unused = forget();
      return Optional.empty();
    }
    if (ofBean == null && reported != null) {
      // The container logs only the exceptions that reach it.
      LOG.error("A message-driven bean has reported a failure to the inbox.", reported.error());
    }
    if (inbox.isDead()) {
      return Optional.of(park());
    }
    if (!joined && ofBean == null && ofCommit == null) {
      return Optional.ofNullable(acknowledgeNow().refusal())
          .map(
              refusal ->
                  new Delivery.Failure(
                      "The acknowledgement has failed. " + refusal.getMessage(), false));
    }
    if (end != null && end.choice().hasMetOutage()) {
      // The commit may be prepared after all.
      source.expectPins();
    }
    return Optional.of(
        settleFailed(
            reported == null ? failureOf(ofBean, ofCommit) : reported.judged(), mayPostpone));
  }

  /**
   * Returns true if a failure costs an attempt. Keeps the answer, because a second could differ.
   */
  private boolean report(Throwable error) {
    reported = new ReportedFailure(error, failureOf(error, null));
    return reported.judged().fault() == FailedDelivery.Fault.DELIVERY;
  }

  /** Makes the message a dead letter, although it has attempts left. */
  private Delivery.Failure park() {
    FailedDelivery failure =
        reported != null && reported.judged().fault() == FailedDelivery.Fault.DELIVERY
            ? reported.judged()
            : FailedDelivery.DEAD_IN_INBOX;
    BoundedWait.decision(
        settle(
            Settlement.NACK,
            new DeliverySettlement(
                lease.token(), null, failure.reason(), true, null, failure.detail())),
        Deadline.in(CallersTransaction.NACK_TIMEOUT));
    return new Delivery.Failure(failure.shown(), false);
  }

  private FailedDelivery failureOf(Throwable ofBean, Throwable ofCommit) {
    Map<Address, MessageVolume> sent = end == null ? Map.of() : end.sent();
    FailedDelivery failure =
        FailedDelivery.of(
            ofBean,
            ofCommit,
            target -> !sent.containsKey(target) || source.couldTake(target, sent.get(target)));
    return judged(failure, ofBean == null ? ofCommit : ofBean);
  }

  /** Corrects the fault by the state of the databases, which an error alone does not show. */
  private FailedDelivery judged(FailedDelivery failure, Throwable error) {
    if (settled.get()) {
      // The transaction has timed out, or Restante has stopped.
      return failure;
    }
    if (failure.fault() == FailedDelivery.Fault.DELIVERY) {
      return Optional.ofNullable(pause)
          .flatMap(own -> own.excuse(identity, error, datasources.get(), begin))
          .map(
              text -> new FailedDelivery(failure.reason(), text, text, FailedDelivery.Fault.OUTAGE))
          .orElse(failure);
    }
    if (pause != null) {
      pause.flushAfterLoss(error, datasources.get(), begin);
    }
    String text = InFlightCommit.REPEATED_LOSS.detail();
    return transaction
            .outages()
            .costsAttempt(identity, error, end == null ? null : end.choice().datasource())
        ? new FailedDelivery(failure.reason(), text, text, FailedDelivery.Fault.DELIVERY)
        : failure;
  }

  @Override
  public Optional<String> commitPath() {
    return Optional.ofNullable(end).map(ended -> ended.choice().path()).map(CommitPath::name);
  }

  /**
   * The commit has pinned the message, and settles it. A bean with one slot must know the decision,
   * because after an abort the message comes again before the next one.
   */
  private Optional<Delivery.Failure> finishPrepared(InFlightCommit commit, Throwable ofCommit) {
    var unused = forget();
    if (end.isCommitted() && ofCommit == null && !source.hasOneSlot()) {
      return Optional.empty();
    }
    Deadline deadline = Deadline.in(CallersTransaction.NACK_TIMEOUT);
    CommitOutcome ending = BoundedWait.decision(commit.decision(), deadline).result();
    if (ending != null && ending.finishes()) {
      return Optional.empty();
    }
    source.expectPins();
    if (ending == null) {
      return Optional.of(
          new Delivery.Failure(
              "A commit is in doubt, because its database gives no decision. See GET /admin/commits.",
              true));
    }
    BoundedWait.decision(commit.end(), deadline);
    if (ending.equals(InFlightCommit.SILENT_ROLLBACK)
        || ending.equals(InFlightCommit.REPEATED_LOSS)) {
      return Optional.of(new Delivery.Failure(ending.detail(), false));
    }
    return Optional.of(
        ending.kind() == CommitOutcome.Kind.RELEASE
            ? new Delivery.Failure(
                "The database of the application was unavailable at the commit.", true)
            : new Delivery.Failure(
                FailedDelivery.of(null, ofCommit, target -> true).shown(), false));
  }

  private CompletableFuture<Void> afterReceive(CallersTransaction.TransactionEnd ended) {
    if (ended.isCommitted() || ended.choice().prepared() != null) {
      return forget();
    }
    CommitPathChooser choice = ended.choice();
    return choice.hasMetOutage()
            && !transaction.outages().costsAttempt(identity, choice.outage(), choice.datasource())
        ? settle(Settlement.RELEASE, DeliverySettlement.of(lease.token()))
        : nack(CommitOutcome.ROLLBACK, null);
  }

  private Delivery.Failure settleFailed(FailedDelivery failure, boolean mayPostpone) {
    if (failure.fault() == FailedDelivery.Fault.DELIVERY) {
      // If the commit has succeeded after all, the nack is stale and changes nothing.
      BoundedWait.decision(
          nack(failure.reason(), failure.detail()), Deadline.in(CallersTransaction.NACK_TIMEOUT));
      return new Delivery.Failure(failure.shown(), false);
    }
    if (failure.fault() == FailedDelivery.Fault.OUTAGE || !mayPostpone) {
      release();
      return new Delivery.Failure(failure.shown(), true);
    }
    if (settled.compareAndSet(false, true)) {
      source.postpone(
          lease,
          new DeliverySettlement(lease.token(), null, failure.reason()).withDelay(POSTPONE_DELAY),
          done);
    }
    return new Delivery.Failure(failure.shown(), false, true);
  }

  @Override
  public void release() {
    if (!settled.get()) {
      var unused = settle(Settlement.RELEASE, DeliverySettlement.of(lease.token()));
    }
  }

  /** If this fails, the application does not get the message. So the message is released. */
  private Void addToTransaction(CommitPathChooser.Owner owner, CallersTransaction.Completion then) {
    try {
      TransactedOperation command =
          acknowledgement == null ? source.acknowledgement(lease.token()) : acknowledgement;
      source.finishesIn(command.resources().iterator().next());
      if (!transaction.acknowledge(command, identity, owner, then)) {
        throw AdapterErrors.rolledBack();
      }
      return null;
    } catch (RuntimeException refused) {
      release();
      throw refused;
    }
  }

  private RequestDecision<Void> acknowledgeNow() {
    return BoundedWait.decision(
        settle(Settlement.ACK, DeliverySettlement.of(lease.token())),
        Deadline.in(ACKNOWLEDGE_TIMEOUT));
  }

  private CompletableFuture<Void> nack(String reason, String detail) {
    return settle(
        Settlement.NACK, new DeliverySettlement(lease.token(), null, reason, false, null, detail));
  }

  private CompletableFuture<Void> settle(Settlement how, DeliverySettlement delivery) {
    if (!settled.compareAndSet(false, true)) {
      return CompletableFuture.failedFuture(
          new RestanteException(
              ErrorCode.STALE_LEASE, "Restante has stopped, and has released the message."));
    }
    source.settle(lease, how, delivery, done);
    return done;
  }

  private CompletableFuture<Void> forget() {
    if (settled.compareAndSet(false, true)) {
      source.forget(lease);
      done.complete(null);
    }
    return done;
  }
}
