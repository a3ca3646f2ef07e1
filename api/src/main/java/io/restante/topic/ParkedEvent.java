package io.restante.topic;

/** What a group does after an event became a dead letter. */
public enum ParkedEvent {
  /** It delivers the other events. */
  CONTINUE,
  /**
   * It delivers no other event with the same key until the dead letter is redriven or discarded.
   * Only with strict order.
   */
  BLOCK,
  /** It pauses until the dead letter is redriven or discarded. */
  PAUSE
}
