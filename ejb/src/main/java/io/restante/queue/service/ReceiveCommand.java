package io.restante.queue.service;

import io.restante.access.Caller;
import io.restante.command.Command;
import io.restante.command.UnitOfWork;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.notification.Arrivals;
import io.restante.pipeline.RequestSize;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.Leased;
import io.restante.queue.store.MessageBodies;
import io.restante.queue.store.QueueEntry;
import io.restante.resource.ResourceId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A command that leases messages of one queue. A repeated request gets the same deliveries again.
 *
 * @param waits whether the caller waits if there are no messages
 * @param forwards whether the caller is the forward of the queue
 * @param present returns false if the client has disconnected. Then no message is leased
 */
public record ReceiveCommand(
    QueueEntry queue,
    String principalId,
    ReceiveRequest request,
    boolean waits,
    boolean forwards,
    BooleanSupplier present)
    implements Command<ReceiveCommand.Received> {

  ReceiveCommand(QueueEntry queue, String principalId, ReceiveRequest request, boolean waits) {
    this(queue, principalId, request, waits, false, () -> true);
  }

  /** Returns the receive of a forward. The caller checks the grant. */
  public static ReceiveCommand ofForward(QueueEntry queue, Caller runsAs, ReceiveRequest request) {
    return new ReceiveCommand(queue, runsAs.principalId(), request, true, true, () -> true);
  }

  ReceiveCommand forClient(BooleanSupplier isPresent) {
    return new ReceiveCommand(queue, principalId, request, waits, forwards, isPresent);
  }

  /**
   * The result of a receive.
   *
   * @param queue the queue with the incarnation that it had under the lock, for the tokens
   * @param nextDue when the next transition is due, for a caller that waits; null if there is none,
   *     or if the receive got messages
   * @param arrivals the number of arrivals of the queue, for {@link Arrivals}
   * @param maxLeaseSeconds the limit of the queue
   */
  public record Received(
      QueueEntry queue, LeaseBatch.Page page, Instant nextDue, long arrivals, int maxLeaseSeconds) {

    public List<Leased> leased() {
      return page.leased();
    }

    /**
     * Returns true if the receive got nothing only because other receives of the transaction have
     * used up the memory for bodies. The caller must repeat it.
     */
    public boolean postponed() {
      return page.postponed();
    }

    /**
     * Returns how long to wait for new messages: until the next transition is due, or for the
     * longest time.
     */
    public Duration pause(Instant now, Duration longest) {
      Duration untilDue = nextDue == null ? longest : Duration.between(now, nextDue).plusMillis(1);
      return untilDue.compareTo(longest) < 0 ? untilDue : longest;
    }
  }

  @Override
  public Phase phase() {
    return Phase.RECEIVE;
  }

  @Override
  public Collection<ResourceId> resources() {
    return List.of(queue.resource());
  }

  /**
   * Returns a size without bytes, because {@link MessageBodies} limits them for the whole
   * transaction.
   */
  @Override
  public RequestSize size() {
    return new RequestSize(request.maxMessages(), 0);
  }

  /** Returns where the deliveries are kept for retries, or nothing if the request has no id. */
  Optional<QueueReceipt.Key> receipt() {
    return Optional.ofNullable(request.requestId())
        .map(id -> new QueueReceipt.Key(queue.id(), principalId, id));
  }

  @Override
  public void announce(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    queues.expect(queue);
    queues.expectReceive(this);
  }

  @Override
  public Received execute(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    LockedQueue locked = queues.queue(queue);
    QueueEntry current = locked.current(queue);
    int limit = locked.policy().maxLeaseSeconds();
    locked.receives().begin(request);
    if (!present.getAsBoolean()) {
      return new Received(
          current, LeaseBatch.Page.of(List.of()), null, locked.counters().arrivals(), limit);
    }
    Optional<QueueReceipt> earlier = receipt().flatMap(queues::receipt);
    LeaseBatch.Page page =
        earlier.isPresent()
            ? locked.receives().repeat(deliveries(earlier.get()))
            : queues.decide(() -> locked.receives().receive(this));
    if (page.postponed()) {
      return new Received(current, page, null, 0, limit);
    }
    if (page.leased().isEmpty()) {
      Instant nextDue = waits ? next(locked, page) : null;
      return new Received(current, page, nextDue, locked.counters().arrivals(), limit);
    }
    if (earlier.isEmpty()) {
      receipt()
          .map(key -> new QueueReceipt(key, request.fingerprint(), page.leased(), locked.now()))
          .ifPresent(queues::store);
    }
    return new Received(current, page, null, 0, limit);
  }

  private static Instant next(LockedQueue locked, LeaseBatch.Page page) {
    return page.unfinished() ? locked.now() : locked.nextDue().orElse(null);
  }

  private List<DeliveryTokens.Content> deliveries(QueueReceipt receipt) {
    if (!receipt.isOf(request.fingerprint())) {
      throw new RestanteException(
          ErrorCode.CONFLICT, "You have used this requestId with other parameters. Use a new one.");
    }
    return receipt.deliveries();
  }
}
