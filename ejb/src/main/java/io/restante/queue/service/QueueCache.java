package io.restante.queue.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.command.ResourceStateCache;
import io.restante.queue.MessageState;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageBodyBuffer;
import io.restante.queue.store.MessageTimerCache;
import io.restante.queue.store.ReadyMessageCursor;
import io.restante.queue.subqueue.SubqueueCache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches the state of a queue on this node between transactions: the next messages in the order of
 * arrival with their encrypted bodies, the leased messages, and the subqueues with some of their
 * bodies. One transaction at a time uses it, while it has locked the queue.
 */
final class QueueCache implements ResourceStateCache.State {
  private static final long MAX_BODY_BYTES = 4 << 20;

  /** Each batch with a receive passes over all of these messages. */
  private static final int MAX_UNREAD = 2_048;

  private static final int MAX_LEASED = 10_000;
  private static final int MESSAGE_BYTES = 500;
  private static final int EMPTY_BYTES = 500;

  private final Map<MessageKey, QueueMessage> leased = new HashMap<>();
  private final SubqueueCache subqueues = new SubqueueCache();
  private final MessageTimerCache timers = new MessageTimerCache();
  private final Map<MessageKey, EncryptedBody> otherBodies = new HashMap<>();
  private long otherBytes;
  private List<CachedMessage> unread = new ArrayList<>();
  private Long next;
  private boolean knowsUnread;
  private long bodyBytes;
  private long stamp;

  /** A message with its body. */
  private record CachedMessage(QueueMessage message, EncryptedBody body) {}

  /**
   * @param empty whether no message is to be leased in the order of arrival
   */
  QueueCache(boolean empty) {
    this.knowsUnread = empty;
  }

  @Override
  public long stamp() {
    return stamp;
  }

  @Override
  public long bytes() {
    return EMPTY_BYTES
        + bodyBytes
        + otherBytes
        + MESSAGE_BYTES * (unread.size() + leased.size() + otherBodies.size() + subqueues.size());
  }

  /** Returns a message that is leased. */
  Optional<QueueMessage> leased(MessageKey key) {
    return Optional.ofNullable(leased.get(key));
  }

  /** Includes a new message that is leased in the order of arrival. */
  void add(QueueMessage message, EncryptedBody body) {
    if (knowsUnread && next == null) {
      if (unread.size() < MAX_UNREAD && bodyBytes + message.bytes() <= MAX_BODY_BYTES) {
        unread.add(new CachedMessage(message, body));
        bodyBytes += message.bytes();
      } else {
        next = message.sequence();
      }
    }
  }

  MessageTimerCache timers() {
    return timers;
  }

  SubqueueCache subqueues() {
    return subqueues;
  }

  /** Keeps the body of a new message of a subqueue until the message changes, if there is room. */
  void addOther(QueueMessage message, EncryptedBody body) {
    if (otherBytes + message.bytes() <= MAX_BODY_BYTES) {
      otherBodies.put(message.key(), body);
      otherBytes += message.bytes();
    }
  }

  /** Returns the body of a message of a subqueue. */
  Optional<EncryptedBody> otherBody(QueueMessage message) {
    return Optional.ofNullable(otherBodies.get(message.key()));
  }

  /** Includes a changed message. */
  void change(QueueMessage message) {
    if (otherBodies.remove(message.key()) != null) {
      otherBytes -= message.bytes();
    }
    if (message.state() == MessageState.LEASED && leased.size() < MAX_LEASED) {
      leased.put(message.key(), message);
    } else {
      leased.remove(message.key());
    }
  }

  /** Forgets the messages in the order of arrival, because one of them may have changed. */
  void forgetUnread() {
    knowsUnread = false;
    unread = new ArrayList<>();
    bodyBytes = 0;
  }

  /** Forgets all that a command may have changed. No command changes the subqueues itself. */
  void forget() {
    forgetUnread();
    leased.clear();
    timers.forget();
    otherBodies.clear();
    otherBytes = 0;
  }

  boolean knowsUnread() {
    return knowsUnread;
  }

  /** Passes the messages in the order of arrival to the receives of a transaction. */
  void giveUnread(ReadyMessageCursor ready, MessageBodyBuffer bodies, Long firstReady) {
    unread.forEach(known -> bodies.hold(known.message(), known.body()));
    ready.beginAt(unread.stream().map(CachedMessage::message).toList(), next, firstReady);
  }

  /** Returns where the first message in the order of arrival must be read, unless it is known. */
  Optional<Long> unknownFrom(long nextUnread) {
    return knowsUnread
        ? Optional.ofNullable(next).filter(any -> unread.isEmpty())
        : Optional.of(nextUnread);
  }

  /**
   * Replaces the messages in the order of arrival. Keeps them as far as their bodies are in memory.
   *
   * @param rest the first sequence behind them that may have such a message, or null
   */
  void takeUnread(
      List<QueueMessage> first, Function<QueueMessage, Optional<EncryptedBody>> bodies, Long rest) {
    forgetUnread();
    knowsUnread = true;
    next = null;
    for (QueueMessage message : first) {
      Optional<EncryptedBody> body = bodies.apply(message);
      if (body.isPresent()) {
        add(message, body.get());
      }
      if (body.isEmpty() || next != null) {
        next = message.sequence();
        return;
      }
    }
    next = rest;
  }

  /** Prepares the cache for the commit of the transaction. */
  void stamp(long value) {
    stamp = value;
    subqueues.written();
  }
}
