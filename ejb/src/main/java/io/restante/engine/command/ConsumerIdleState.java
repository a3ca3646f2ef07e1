package io.restante.engine.command;

/**
 * Tracks whether a consumer with a lasting connection is idle: its resource was empty, and this
 * node has not written to the resource since. The commands of an idle consumer wait briefly for the
 * next send, to share its transaction. See {@link LingeringCommands}.
 */
public final class ConsumerIdleState {
  /** Of a caller whose commands never wait, such as a REST request. */
  public static final ConsumerIdleState NONE = new ConsumerIdleState(false);

  private final boolean canBegin;
  private volatile boolean empty;
  private volatile long writes;

  public ConsumerIdleState() {
    this(true);
  }

  private ConsumerIdleState(boolean canBegin) {
    this.canBegin = canBegin;
  }

  /** Notes whether the last receive has taken the last message. */
  public void setEmpty(boolean isEmpty) {
    if (canBegin) {
      empty = isEmpty;
    }
  }

  /** Notes the number of writes that are before a receive. */
  void receivesAfter(long number) {
    if (canBegin) {
      writes = number;
    }
  }

  boolean isIdleAt(long number) {
    return empty && writes == number;
  }
}
