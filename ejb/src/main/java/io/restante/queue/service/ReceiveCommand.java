package io.restante.queue.service;

import io.restante.access.Caller;
import io.restante.access.Protection;
import io.restante.engine.body.PageLimit;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.StoredReceive;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.LongPoll;
import io.restante.engine.pipeline.RequestSize;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.LeasedMessage;
import io.restante.queue.message.SelectorCandidates;
import io.restante.queue.store.MessageBodyBuffer;
import io.restante.queue.store.QueueEntry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A command that leases messages of one queue. A repeated request gets the same deliveries again.
 *
 * @param waits whether the caller waits if there are no messages
 * @param forwards whether the caller is the forward of the queue
 * @param hidden the protected parts that the caller must not get
 * @param present returns false if the client has disconnected. Then no message is leased
 * @param memory see {@link PageLimit}
 * @param candidates null unless the request has a selector
 * @param holder what the leases store as their holder: usually {@code principalId}
 */
public record ReceiveCommand(
    QueueEntry queue,
    String principalId,
    ReceiveRequest request,
    boolean waits,
    boolean forwards,
    Protection hidden,
    BooleanSupplier present,
    int memory,
    SelectorCandidates candidates,
    String holder)
    implements QueueCommand<ReceiveCommand.Received> {

  ReceiveCommand(
      QueueEntry queue,
      String principalId,
      ReceiveRequest request,
      boolean waits,
      Protection hidden) {
    this(
        queue,
        principalId,
        request,
        waits,
        false,
        hidden,
        () -> true,
        PageLimit.OWN_MEMORY,
        null,
        principalId);
  }

  /** Returns the receive of a task of the node, which needs no grant and has its own memory. */
  public static ReceiveCommand ofNode(QueueEntry queue, String holder, ReceiveRequest request) {
    return new ReceiveCommand(queue, holder, request, false, Protection.NONE);
  }

  /** Returns the receive of a forward. The caller checks the grants. */
  public static ReceiveCommand ofForward(QueueEntry queue, Caller runsAs, ReceiveRequest request) {
    return new ReceiveCommand(
        queue,
        runsAs.principalId(),
        request,
        true,
        true,
        Protection.NONE,
        () -> true,
        0,
        null,
        runsAs.principalId());
  }

  /** Returns this receive for a client that may disconnect, and has memory for some bytes. */
  public ReceiveCommand forClient(BooleanSupplier isPresent, int bytes) {
    return new ReceiveCommand(
        queue, principalId, request, waits, forwards, hidden, isPresent, bytes, candidates, holder);
  }

  /** Returns this command with another holder of its leases than the principal. */
  ReceiveCommand heldBy(String other) {
    return new ReceiveCommand(
        queue, principalId, request, waits, forwards, hidden, present, memory, candidates, other);
  }

  public ReceiveCommand among(SelectorCandidates found) {
    return new ReceiveCommand(
        queue, principalId, request, waits, forwards, hidden, present, memory, found, holder);
  }

  /**
   * The result of a receive.
   *
   * @param queue the queue with the incarnation that it had under the lock, for the tokens
   * @param nextDue when the next transition is due, for a caller that waits; null if there is none,
   *     or if the receive got messages
   * @param arrivals the number of arrivals of the queue, for {@link ArrivalNotifier}
   * @param maxLeaseSeconds the limit of the queue
   * @param isDrained whether no message waits in the queue after this receive
   */
  public record Received(
      QueueEntry queue,
      QueueReceiveBatch.Page page,
      Instant nextDue,
      long arrivals,
      int maxLeaseSeconds,
      boolean isDrained) {

    public List<LeasedMessage> leased() {
      return page.leased();
    }

    /**
     * Returns true if the receive got nothing only because other receives of the transaction have
     * used up the memory for bodies. The caller must repeat it.
     */
    public boolean postponed() {
      return page.postponed();
    }

    /** Returns the memory without which the receive has got nothing, or 0. */
    public int neededMemory(ReceiveRequest request) {
      return PageLimit.missingMemory(request, page.postponed(), page.neededBytes());
    }

    /** Returns true if the first message is larger than the request allows. */
    public boolean isTooLarge() {
      return !page.postponed() && page.neededBytes() != null;
    }

    /** Returns the candidates that can never be leased again. */
    public List<Long> gone() {
      return page.gone();
    }
  }

  @Override
  public Phase phase() {
    return candidates == null ? Phase.RECEIVE : Phase.SELECT;
  }

  /**
   * Returns a size without bytes, because {@link MessageBodyBuffer} limits them for the whole
   * transaction.
   */
  @Override
  public RequestSize size() {
    return new RequestSize(request.maxMessages(), 0);
  }

  @Override
  public boolean isLarge() {
    return limit().isLarge();
  }

  private PageLimit limit() {
    return new PageLimit(request, memory);
  }

  /** Returns where the deliveries are kept for retries, or nothing if the request has no id. */
  private Optional<StoredReceive.Key> key() {
    return StoredReceive.Key.of(queue.id(), principalId, request.requestId());
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    queues.expect(queue);
    if (candidates == null) {
      queues.expectReceive(queue, request, key());
    } else {
      key().ifPresent(queues.storedReceives()::expect);
    }
  }

  @Override
  public Received execute(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    LockedQueue locked = queues.queue(queue);
    QueueEntry current = locked.current(queue);
    int limit = locked.policy().maxLeaseSeconds();
    QueueReceiveBatch receives = queues.receives(locked);
    receives.begin(request);
    if (!present.getAsBoolean()) {
      // The client may only lack memory for a moment, so it must not wait for the next arrival.
      return new Received(
          current,
          QueueReceiveBatch.Page.of(List.of()),
          locked.now(),
          locked.counters().arrivals(),
          limit,
          false);
    }
    Optional<StoredReceive> earlier = key().flatMap(queues.storedReceives()::find);
    earlier.ifPresent(stored -> work.requireFlush());
    QueueReceiveBatch.Page page =
        earlier.isPresent()
            ? receives.repeat(earlier.get().leasesFor(request.fingerprint()))
            : queues.decide(() -> lease(queues, locked));
    if (page.postponed()) {
      return new Received(current, page, null, 0, limit, false);
    }
    boolean isDrained = locked.counters().waitingMessages() == 0;
    if (page.leased().isEmpty()) {
      Instant nextDue = waits ? next(locked, page, receives.isBlockedBySize()) : null;
      return new Received(current, page, nextDue, locked.counters().arrivals(), limit, isDrained);
    }
    if (earlier.isEmpty()) {
      key()
          .map(key -> stored(key, page, locked.time().laterTime()))
          .ifPresent(queues.storedReceives()::add);
    }
    return new Received(current, page, null, 0, limit, isDrained);
  }

  private QueueReceiveBatch.Page lease(LockedQueues queues, LockedQueue locked) {
    QueueReceiveBatch receives = queues.receives(locked);
    QueueReceiveBatch.PageBuilder page = receives.fill(limit(), holder, forwards);
    return candidates == null
        ? receives.receive(page)
        : queues.selectedLeases(locked).receive(candidates, page);
  }

  private static Instant next(LockedQueue locked, QueueReceiveBatch.Page page, boolean isBlocked) {
    if (page.unfinished()) {
      return locked.now();
    }
    return LongPoll.retryAt(locked.now(), locked.timers().nextDue(), isBlocked);
  }

  private StoredReceive stored(StoredReceive.Key key, QueueReceiveBatch.Page page, Instant now) {
    List<StoredReceive.Lease> leases =
        page.leased().stream()
            .map(LeasedMessage::message)
            .map(message -> new StoredReceive.Lease(message.sequence(), message.fence()))
            .toList();
    return StoredReceive.of(key, request.fingerprint(), leases, now);
  }
}
