package io.restante.command;

/**
 * What a consumer with a lasting connection knows about its resource: that it was empty, and that
 * this node has not written to it since. During a lull, its commands have no hurry. See {@link
 * Companions}.
 */
public final class Lull {
  private volatile boolean empty;
  private volatile long writes;

  /** Notes whether the last receive has taken the last message. */
  public void setEmpty(boolean isEmpty) {
    empty = isEmpty;
  }

  /** Notes the number of writes that are before a receive. */
  void receivesAfter(long number) {
    writes = number;
  }

  boolean lastsAt(long number) {
    return empty && writes == number;
  }
}
