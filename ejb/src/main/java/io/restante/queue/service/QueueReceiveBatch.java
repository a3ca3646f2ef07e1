package io.restante.queue.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.PageLimit;
import io.restante.engine.idempotency.StoredReceive;
import io.restante.engine.resource.MessageVolume;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.MissingKeyException;
import io.restante.queue.QueuePolicy;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.LeasedMessage;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.QueueScanOffsets;
import io.restante.queue.store.MessageBodyBuffer;
import io.restante.queue.store.MessageChangeSet;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ReadyMessageCursor;
import io.restante.queue.subqueue.RoundRobinCursor;
import io.restante.queue.subqueue.SubqueueStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Leases messages for all receives of one transaction from one queue. The receives share the
 * messages that were read.
 */
final class QueueReceiveBatch {
  private final LockedQueue queue;
  private final QueueCounterRow counters;
  private final QueueStores stores;
  private final MessageChangeSet changes;
  private final MessageBodyBuffer bodies;
  private final ReadyMessageCursor plain;
  private final RoundRobinCursor ready;
  private final List<QueueMessage> withheld = new ArrayList<>();
  private boolean hasWritten;
  private boolean blockedBySize;

  /**
   * The result of a receive.
   *
   * @param postponed whether it got nothing because the transaction has no more memory for bodies
   * @param unfinished whether it got nothing because it had to set aside too many messages
   * @param neededBytes the size of the first message, if it got nothing because it is too large. If
   *     the page is also postponed, only the memory for this message is missing
   * @param gone the candidates of a selector that can never be leased again
   */
  record Page(
      List<LeasedMessage> leased,
      boolean postponed,
      boolean unfinished,
      Integer neededBytes,
      List<Long> gone) {
    static final Page POSTPONED = new Page(List.of(), true, false, null, List.of());
    static final Page SLOW = new Page(List.of(), true, false, PageLimit.SLOW_RECEIVE, List.of());

    static Page of(List<LeasedMessage> leased) {
      return new Page(leased, false, false, null, List.of());
    }

    /** Returns the result of a receive whose first message does not fit. */
    static Page needing(int bytes, PageLimit limit) {
      return new Page(List.of(), limit.lacksMemoryFor(bytes), false, bytes, List.of());
    }

    Page withGone(List<Long> sequences) {
      return new Page(leased, postponed, unfinished, neededBytes, sequences);
    }
  }

  QueueReceiveBatch(
      LockedQueue queue, QueueStores stores, MessageChangeSet changes, MessageBodyBuffer bodies) {
    this.queue = queue;
    this.counters = queue.counters();
    this.stores = stores;
    this.changes = changes;
    this.bodies = bodies;
    this.plain = new ReadyMessageCursor(this::readUnread, this::readReady, bodies);
    this.ready =
        new RoundRobinCursor(
            plain,
            queue.recorder().subqueues(),
            bodies,
            this::readSubqueues,
            queue.memory()::otherBody);
  }

  /** Declares a receive of this transaction, before the first one runs. */
  void expect(ReceiveRequest request) {
    plain.expect(request);
  }

  /** Begins a receive that was declared. */
  void begin(ReceiveRequest request) {
    plain.begin(request);
    blockedBySize = false;
  }

  /** Returns true if the last receive has ended at a message because of its size. */
  boolean isBlockedBySize() {
    return blockedBySize;
  }

  /**
   * Leases messages in their order, until there are no more or the next one does not fit. Expired
   * and damaged messages before them are set aside, even if the receive is then refused.
   *
   * @throws MissingKeyException if this node lacks the key of the first message
   */
  Page receive(PageBuilder page) {
    if (bodies.room() == 0) {
      return Page.POSTPONED;
    }
    if (page.isTooSlowWith(counters.averageWaitingBytes())) {
      return Page.SLOW;
    }
    if (!queue.recorder().isReceiving()) {
      beginFirstReceive();
    }
    while (page.isOpen() && page.bytes <= page.limit.request().maxBytes() && plain.maySetAside()) {
      MessageVolume wanted = page.wanted();
      MessageVolume room =
          new MessageVolume(
              Math.min(queue.rate().free(queue.now()), counters.freeInFlight(queue.policy())),
              counters.freeBytesInFlight(queue.policy()));
      QueueMessage message = ready.first(wanted, room).orElse(null);
      if (message == null) {
        break;
      }
      if (message.isExpired(queue.time().expiryTime())) {
        if (!passExpired(message)) {
          break;
        }
        continue;
      }
      Optional<MessageBody> body = page.admit(message, () -> ready.body(wanted, room));
      if (body.isPresent()) {
        ready.give();
        page.lease(message, body.get());
      } else if (page.isOpen()) {
        ready.setAside();
        queue.leases().parkDamaged(message);
      }
    }
    // The next receive would meet the same withheld messages, so it must not follow at once.
    return page.result(!plain.maySetAside() && withheld.isEmpty());
  }

  /**
   * Lets the first message expire, or withholds it while the clocks differ. Returns false if it
   * stays the first: a subqueue moves on only when its first message changes.
   */
  private boolean passExpired(QueueMessage message) {
    if (queue.timers().mayExpire()) {
      ready.setAside();
      queue.timers().applyDueTransition(message);
      return true;
    }
    if (!message.subqueue().isPlain()) {
      return false;
    }
    ready.setAside();
    withheld.add(message);
    return true;
  }

  /** Begins a page. Refuses it if the queue is paused, or if the lease is too long. */
  PageBuilder fill(PageLimit limit, String holder, boolean forwards) {
    return new PageBuilder(limit, holder, forwards);
  }

  /** The page of one receive while it is filled, with or without a selector. */
  final class PageBuilder {
    private final PageLimit limit;
    private final String holder;
    private final boolean forwards;
    private final Duration length;
    private final List<LeasedMessage> leased = new ArrayList<>();
    private long bytes;

    /** The result if a message has not fitted, or null. */
    private Page ended;

    PageBuilder(PageLimit limit, String holder, boolean forwards) {
      queue.requireRunning();
      QueuePolicy policy = queue.policy();
      this.length = policy.requireLease(limit.request().leaseWithin(policy.maxLeaseSeconds()));
      this.limit = limit;
      this.holder = holder;
      this.forwards = forwards;
    }

    boolean isOpen() {
      return ended == null && leased.size() < limit.request().maxMessages();
    }

    /**
     * Estimates the page from the size of one message, before the bodies are read. A forward limits
     * its batches itself.
     */
    private boolean isTooSlowWith(long messageBytes) {
      long available = Math.min(counters.waitingMessages(), counters.freeInFlight(queue.policy()));
      return !forwards
          && limit.isTooSlow(messageBytes * Math.min(available, limit.request().maxMessages()));
    }

    /** Returns true if the page has a message, or the receive can be repeated as a slow one. */
    boolean mayEndEarly() {
      return !leased.isEmpty() || limit.mustBeQuick();
    }

    void endEarly() {
      ended = leased.isEmpty() ? Page.SLOW : Page.of(leased);
    }

    MessageVolume wanted() {
      return new MessageVolume(
          limit.request().maxMessages() - leased.size(), limit.request().maxBytes() - bytes);
    }

    /**
     * Returns the body of a message that may be leased. If it returns nothing and the page is still
     * open, the body is damaged.
     *
     * @throws MissingKeyException if this node lacks the key of the first message
     */
    Optional<MessageBody> admit(QueueMessage message, Supplier<Optional<EncryptedBody>> body) {
      blockedBySize =
          !limit.fits(0, message.bytes())
              || message.bytes() > counters.freeBytesInFlight(queue.policy());
      if (leased.isEmpty() && !limit.fits(0, message.bytes())) {
        ended = Page.needing(message.bytes(), limit);
      } else if (leased.isEmpty() && isTooSlowWith(message.bytes())) {
        ended = Page.SLOW;
      } else if (!limit.fits(bytes, message.bytes())
          || queue.rate().free(queue.now()) == 0
          || !counters.hasRoomInFlight(message.bytes(), queue.policy())) {
        ended = Page.of(leased);
      } else if (!bodies.hasRoomFor(message.bytes())) {
        ended = leased.isEmpty() ? Page.POSTPONED : Page.of(leased);
      } else {
        try {
          return body.get().flatMap(found -> decrypt(message, found));
        } catch (MissingKeyException missing) {
          if (leased.isEmpty()) {
            throw missing;
          }
          ended = Page.of(leased);
        }
      }
      return Optional.empty();
    }

    void lease(QueueMessage message, MessageBody body) {
      leased.add(new LeasedMessage(queue.leases().lease(message, holder, length, forwards), body));
      bytes += message.bytes();
    }

    Page result(boolean hasSetAsideTooMany) {
      return ended != null
          ? ended
          : new Page(leased, false, leased.isEmpty() && hasSetAsideTooMany, null, List.of());
    }
  }

  private void beginFirstReceive() {
    queue.beginReceiving();
    QueueScanOffsets starts = counters.starts();
    if (queue.memory().knowsUnread()) {
      queue.memory().giveUnread(plain, bodies, starts.firstReady());
    } else {
      plain.beginAt(List.of(), starts.nextUnread(), starts.firstReady());
    }
    counters.readAll();
  }

  /** Stores where the next receive begins, after all messages that this transaction has leased. */
  void complete() {
    queue.memory().takeUnread(plain.leftUnread(), bodies::find, plain.unreadFrom());
    plain.nextUnread().ifPresent(counters.starts()::includeUnread);
    plain.nextPlaced().ifPresent(counters.starts()::includeReady);
    for (QueueMessage message : withheld) {
      if (queue.recorder().index().isUnread(message)) {
        counters.starts().includeUnread(message.sequence());
        queue.memory().forgetUnread();
      }
      if (queue.recorder().index().mayHavePlace(message)) {
        counters.starts().includeReady(message.place());
      }
    }
  }

  /**
   * Returns the deliveries of an earlier receive again.
   *
   * @throws RestanteException STALE_LEASE or LEASE_EXPIRED if the caller does not have one of the
   *     leases any more
   */
  Page repeat(List<StoredReceive.Lease> leases) {
    List<QueueMessage> messages = requireLeased(leases);
    if (!bodies.hasRoomFor(messages.stream().mapToLong(QueueMessage::bytes).sum())) {
      return Page.POSTPONED;
    }
    bodies.read(messages);
    List<LeasedMessage> leased = new ArrayList<>();
    for (QueueMessage message : messages) {
      leased.add(
          new LeasedMessage(
              message,
              bodies
                  .body(message)
                  .flatMap(found -> decrypt(message, found))
                  .orElseThrow(
                      () ->
                          new RestanteException(
                              ErrorCode.STORAGE_DAMAGED,
                              "The body of a message is damaged. Use a new requestId."))));
      bodies.give(message);
    }
    return Page.of(leased);
  }

  /**
   * Returns the body of a message, or nothing if it is damaged.
   *
   * @throws MissingKeyException if this node lacks its key
   */
  private Optional<MessageBody> decrypt(QueueMessage message, EncryptedBody body) {
    return stores.encryption().decrypt(message.key().queueId(), message.messageId(), body);
  }

  /** Returns the messages of leases, in their order. */
  private List<QueueMessage> requireLeased(List<StoredReceive.Lease> leases) {
    stores.messages().messages(leases.stream().map(this::key).toList()).forEach(changes::track);
    List<QueueMessage> leased = new ArrayList<>();
    for (StoredReceive.Lease lease : leases) {
      QueueMessage message = changes.find(key(lease)).orElse(null);
      if (message == null) {
        throw new RestanteException(ErrorCode.STALE_LEASE, "The message does not exist any more.");
      }
      message.requireLeased(lease.fence(), queue.now());
      leased.add(message);
    }
    return leased;
  }

  private MessageKey key(StoredReceive.Lease lease) {
    return new MessageKey(counters.queueId(), lease.number());
  }

  private List<QueueMessage> readUnread(long first, int limit, long largest) {
    writeBeforeFirstRead();
    return hold(stores.messages().unread(counters, first, bounded(limit), largest), largest);
  }

  private List<QueueMessage> readReady(long first, int limit, long largest) {
    writeBeforeFirstRead();
    return hold(
        stores.messages().ready(counters.queueId(), first, bounded(limit), largest), largest);
  }

  private List<SubqueueStore.PlacedMessage> readSubqueues(
      List<SubqueueStore.Range> ranges, long largest) {
    writeBeforeFirstRead();
    List<SubqueueStore.PlacedMessage> found = new ArrayList<>();
    for (SubqueueStore.PlacedMessage read :
        stores.subqueues().messages(counters.queueId(), ranges, largest)) {
      found.add(
          new SubqueueStore.PlacedMessage(
              read.place(), hold(read.message(), read.body(), largest), read.body()));
    }
    return found;
  }

  /**
   * Lets the tables show the changes of earlier commands. Receives that find all messages in the
   * node's cache write nothing. So a new message that is leased at once is written only once.
   */
  private void writeBeforeFirstRead() {
    if (!hasWritten) {
      hasWritten = true;
      changes.writeDeliverable();
    }
  }

  /**
   * Returns no more than there are messages. Otherwise, the statement would continue over deleted
   * rows of other queues that are kept for a backup.
   */
  private int bounded(int limit) {
    return (int) Math.min(limit, counters.waitingMessages());
  }

  private List<QueueMessage> hold(List<MessageStore.Deliverable> found, long largest) {
    List<QueueMessage> messages = new ArrayList<>();
    for (MessageStore.Deliverable read : found) {
      messages.add(hold(read.message(), read.body(), largest));
    }
    return messages;
  }

  private QueueMessage hold(QueueMessage read, EncryptedBody body, long largest) {
    QueueMessage message = changes.track(read);
    if (message.bytes() <= largest) {
      bodies.hold(message, body);
    }
    return message;
  }
}
