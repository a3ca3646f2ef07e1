package io.restante.queue.store;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.resource.MessageVolume;
import io.restante.platform.list.ListChunks;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.QueueMessage;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Iterates in delivery order over the plain messages of a queue that can be leased. Plain messages
 * have the default priority and no fairness key. Some are leased in the order in which they
 * arrived, and the others have places of their own. This class merges both by place.
 *
 * <p>Messages are read in batches: no more rows and no more bytes than the receives of the
 * transaction want and the limits of the queue allow. Usually that is one statement, which also
 * returns the bodies. Bodies that are larger than their share of the memory are read when their
 * messages are leased.
 *
 * <p>Messages that have expired or are damaged are set aside, at most {@link #MAX_SET_ASIDE} in a
 * transaction. The next batch has one more row for each of them, so a few statements pass many of
 * them.
 */
public final class ReadyMessageCursor {
  /** The next receive continues with those beyond this limit. */
  static final int MAX_SET_ASIDE = 256;

  private final SourceBuffer unread;
  private final SourceBuffer placed;
  private final MessageBodyBuffer bodies;
  private final Set<ReceiveRequest> expected = Collections.newSetFromMap(new IdentityHashMap<>());
  private int aside;

  /**
   * @param unread reads messages in the order in which they arrived
   * @param placed reads messages that have places of their own
   */
  public ReadyMessageCursor(Source unread, Source placed, MessageBodyBuffer bodies) {
    this.unread = new SourceBuffer(unread);
    this.placed = new SourceBuffer(placed);
    this.bodies = bodies;
  }

  /** The source of the messages. */
  public interface Source {
    /**
     * Reads messages in their order, and adds their bodies to {@link MessageBodyBuffer}.
     *
     * @param first the place to begin with
     * @param largest larger bodies are not read
     */
    List<QueueMessage> load(long first, int limit, long largest);
  }

  /** Returns the first message, and as many of the next ones as fit into an amount. */
  public static List<QueueMessage> firstOf(MessageVolume amount, Collection<QueueMessage> all) {
    return ListChunks.firstWithin(
        all.stream().limit(Math.max(1, amount.messages())).toList(),
        QueueMessage::bytes,
        amount.bytes());
  }

  /** The messages of one source. */
  private static final class SourceBuffer {
    private final Source source;
    private final Deque<QueueMessage> read = new ArrayDeque<>();
    private Long next;

    SourceBuffer(Source source) {
      this.source = source;
    }

    void load(int rows, long largest) {
      List<QueueMessage> loaded = source.load(next, rows, largest);
      read.addAll(loaded);
      next = loaded.size() < rows ? null : (Long) (loaded.get(rows - 1).place() + 1);
    }

    /** Returns the place of the first message that is left, or nothing if there is none. */
    Optional<Long> begin() {
      return read.isEmpty() ? Optional.ofNullable(next) : Optional.of(read.element().place());
    }
  }

  /**
   * Sets where to begin.
   *
   * @param known the first messages in the order of arrival, if they need not be read
   * @param unreadFrom the first message behind them, or null if there is none
   * @param placedFrom the first place of another message, or null if there is none
   */
  public void beginAt(List<QueueMessage> known, Long unreadFrom, Long placedFrom) {
    unread.read.addAll(known);
    unread.next = unreadFrom;
    placed.next = placedFrom;
  }

  /** Declares a receive. */
  public void expect(ReceiveRequest request) {
    expected.add(request);
  }

  /** Begins a receive that was declared, or cancels it. */
  public void begin(ReceiveRequest request) {
    expected.remove(request);
  }

  /**
   * Returns the first message. It stays the first until it is leased or set aside.
   *
   * @param wanted what the present receive still wants
   * @param room what the limits of the queue allow
   */
  public Optional<QueueMessage> first(MessageVolume wanted, MessageVolume room) {
    load(unread, wanted, room);
    load(placed, wanted, room);
    return Optional.ofNullable(firstPart().read.peek());
  }

  /**
   * Returns the body of the first message, or nothing if it does not exist. If it is not in memory,
   * it is read together with the next ones.
   */
  public Optional<EncryptedBody> body(MessageVolume wanted, MessageVolume room) {
    QueueMessage first = firstPart().read.element();
    if (!bodies.isKnown(first)) {
      bodies.read(firstOf(worthReading(wanted, room), firstPart().read));
    }
    return bodies.body(first);
  }

  /** Removes the first message, because it is leased. */
  public void give() {
    bodies.give(firstPart().read.remove());
  }

  /** Removes the first message, because it cannot be leased. */
  public void setAside() {
    countAside(firstPart().read.remove());
  }

  /** Counts a message that cannot be leased, also one of a subqueue. */
  public void countAside(QueueMessage message) {
    bodies.drop(message);
    aside++;
  }

  /** Returns how many messages were set aside. */
  public int aside() {
    return aside;
  }

  /** Returns the first message in the order of arrival that was not leased or set aside. */
  public Optional<Long> nextUnread() {
    return unread.begin();
  }

  /** Returns the messages in the order of arrival that were read, but not leased or set aside. */
  public List<QueueMessage> leftUnread() {
    return List.copyOf(unread.read);
  }

  /** Returns the first message in the order of arrival that was not read, or null. */
  public Long unreadFrom() {
    return unread.next;
  }

  /** Returns the place of the first other message that was not leased or set aside. */
  public Optional<Long> nextPlaced() {
    return placed.begin();
  }

  /** Returns true if another message may be set aside. */
  public boolean maySetAside() {
    return aside < MAX_SET_ASIDE;
  }

  private SourceBuffer firstPart() {
    if (unread.read.isEmpty() || placed.read.isEmpty()) {
      return unread.read.isEmpty() ? placed : unread;
    }
    return unread.read.element().place() < placed.read.element().place() ? unread : placed;
  }

  /** Returns what the present receive and the declared ones can get at most. */
  public MessageVolume worthReading(MessageVolume wanted, MessageVolume room) {
    return expected.stream()
        .map(request -> new MessageVolume(request.maxMessages(), request.maxBytes()))
        .reduce(wanted, MessageVolume::plus)
        .atMost(room)
        .atMost(new MessageVolume(MAX_SET_ASIDE, bodies.room()));
  }

  private void load(SourceBuffer part, MessageVolume wanted, MessageVolume room) {
    if (part.next == null || !part.read.isEmpty()) {
      return;
    }
    MessageVolume amount = worthReading(wanted, room);
    int rows = (int) Math.min(MAX_SET_ASIDE - aside, amount.messages() + aside);
    if (amount.messages() > 0 && rows > 0) {
      bodies.makeRoom(amount.bytes());
      part.load(rows, amount.bytes() / rows);
    }
  }
}
