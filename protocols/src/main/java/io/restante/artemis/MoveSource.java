package io.restante.artemis;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The queue from which messages move. Reading a message changes nothing in it. */
interface MoveSource {

  /** Returns the number of all messages, also of the scheduled, paged and delivered ones. */
  long size();

  boolean hasConsumer();

  /** Returns true if messages are delivered or in a prepared transaction, after a short wait. */
  boolean hasUnsettled();

  /** Reads paged messages into memory. Returns false if some wait, and none can be reached. */
  boolean load(Set<Long> skipped);

  /** Returns true if a move would end at the paged messages, which a paused queue does not load. */
  boolean isPausedWithPages();

  /** Runs work while no consumer gets a message, and then waits until its removals are durable. */
  void whilePaused(Runnable work);

  /** Returns the next messages in memory, in their order. Scheduled messages come last. */
  List<WaitingMessage> next(int limit, Set<Long> skipped);

  boolean hasMore(Set<Long> skipped);

  /** Visits all waiting messages. Returns false as soon as the visitor does. */
  boolean browse(Predicate<WaitingMessage> visitor);

  void remove(List<WaitingMessage> messages);

  /** Lets the broker expire a message, as it does for a consumer. */
  void expire(WaitingMessage message);
}
