package io.restante.queue.message;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * The replace key of a message, and the terms that decide which waiting messages with this key it
 * replaces.
 *
 * @param sender the id of the principal
 * @param ofOthers whether the sender had {@code queue:cancel} when it sent the message
 * @param rank tells which value is newer: the next sequence of the queue after the send, or at the
 *     preparation of its commit. Null before that
 * @param chainSince the first send among the message and all that it has replaced. Null until the
 *     message is stored. A deferred key gets the time at which its message was due
 * @param isDeferred whether the key has no effect yet, because its message is a scheduled last
 *     value
 */
public record ReplacementTerms(
    String key,
    String sender,
    boolean ofOthers,
    Long rank,
    Instant chainSince,
    boolean isDeferred) {

  /** Returns a stored replacement, or null if there is no key of either kind. */
  public static ReplacementTerms of(
      String key,
      String sender,
      boolean ofOthers,
      Long rank,
      Instant chainSince,
      String deferredKey) {
    String any = key == null ? deferredKey : key;
    return any == null
        ? null
        : new ReplacementTerms(any, sender, ofOthers, rank, chainSince, key == null);
  }

  /** Returns true if a replacement is neither null nor deferred. */
  public static boolean isActive(ReplacementTerms replacement) {
    return replacement != null && !replacement.isDeferred;
  }

  /** Returns the key, or null while it is deferred. */
  public String activeKey() {
    return isDeferred ? null : key;
  }

  /** Returns the key, or null unless it is deferred. */
  public String deferredKey() {
    return isDeferred ? key : null;
  }

  public ReplacementTerms deferred(boolean isLater) {
    return new ReplacementTerms(key, sender, ofOthers, rank, chainSince, isLater);
  }

  /** Returns a deferred replacement as it takes effect. */
  public ReplacementTerms activated(long newRank, Instant dueAt) {
    return new ReplacementTerms(key, sender, ofOthers, newRank, dueAt, false);
  }

  /** Returns true if the sender may replace an older message with the same key. */
  public boolean covers(QueueMessage older) {
    return ofOthers || sender.equals(older.replacement().sender());
  }

  /** Returns this replacement with a rank, unless its preparation has given it one. */
  ReplacementTerms ranked(long nextSequence) {
    return rank == null
        ? new ReplacementTerms(key, sender, ofOthers, nextSequence, chainSince, isDeferred)
        : this;
  }

  /** Returns this replacement as the end of the chains of some messages. */
  ReplacementTerms after(List<QueueMessage> replaced, Instant sentAt) {
    Instant first =
        replaced.stream()
            .map(older -> older.replacement().chainSince())
            .min(Comparator.naturalOrder())
            .orElse(sentAt);
    return new ReplacementTerms(key, sender, ofOthers, rank, first, isDeferred);
  }
}
