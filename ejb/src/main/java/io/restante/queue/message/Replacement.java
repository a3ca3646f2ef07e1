package io.restante.queue.message;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * The terms on which a message replaces others.
 *
 * @param sender the id of the principal
 * @param ofOthers whether the sender had {@code queue:cancel} when it sent the message
 * @param rank tells which value is newer: the next sequence of the queue after the send, or at the
 *     preparation of its commit. Null before that
 * @param chainSince the first send among the message and all that it has replaced. Null until the
 *     message is stored
 */
public record Replacement(
    String key, String sender, boolean ofOthers, Long rank, Instant chainSince) {
  /** Returns the replacement, or null if there is no key. */
  public static Replacement of(
      String key, String sender, boolean ofOthers, Long rank, Instant chainSince) {
    return key == null ? null : new Replacement(key, sender, ofOthers, rank, chainSince);
  }

  /** Returns true if the sender may replace an older message with the same key. */
  public boolean covers(QueueMessage older) {
    return ofOthers || sender.equals(older.replacement().sender());
  }

  /** Returns this replacement with a rank, unless its preparation has given it one. */
  Replacement ranked(long nextSequence) {
    return rank == null ? new Replacement(key, sender, ofOthers, nextSequence, chainSince) : this;
  }

  /** Returns this replacement as the end of the chains of some messages. */
  Replacement after(List<QueueMessage> replaced, Instant sentAt) {
    Instant first =
        replaced.stream()
            .map(older -> older.replacement().chainSince())
            .min(Comparator.naturalOrder())
            .orElse(sentAt);
    return new Replacement(key, sender, ofOthers, rank, first);
  }
}
