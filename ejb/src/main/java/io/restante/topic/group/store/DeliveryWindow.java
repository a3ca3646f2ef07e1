package io.restante.topic.group.store;

/**
 * The sliding window of a consumer group over its topic, from the checkpoint to the last examined
 * event.
 *
 * @param checkpoint all events up to this position are finished or excluded by the filter. If there
 *     are unfinished events above it, the first of them has the next position
 * @param issued all events up to this position were examined
 * @param delivered how many events ever got a row in the group, without replays and redrives. Each
 *     has this value as its number
 * @param oldestNumber the number of the event after the checkpoint, or 0 if it was not examined
 * @param replayFrom the first position that is being replayed, or 0
 * @param occupied how many unfinished events have a number
 */
public record DeliveryWindow(
    long checkpoint,
    long issued,
    long delivered,
    long oldestNumber,
    long replayFrom,
    long occupied) {

  /**
   * Returns how many new events fit into a window of this size. With strict order, the oldest event
   * can have a high number, because it has waited for its key.
   */
  public long room(int size) {
    return oldestNumber == 0 ? size : size - Math.max(occupied, delivered - oldestNumber + 1);
  }

  /** Returns the position after which the topic must keep its events. */
  public long needsAfter() {
    return replayFrom == 0 ? checkpoint : Math.min(checkpoint, replayFrom - 1);
  }

  /** Marks all events up to a position as examined. */
  public DeliveryWindow examine(long position) {
    return position <= issued
        ? this
        : new DeliveryWindow(
            oldestNumber == 0 ? position : checkpoint,
            position,
            delivered,
            oldestNumber,
            replayFrom,
            occupied);
  }

  /** Adds an unfinished event. */
  public DeliveryWindow add(long position) {
    DeliveryWindow added =
        new DeliveryWindow(
            checkpoint,
            Math.max(issued, position),
            delivered + 1,
            oldestNumber,
            replayFrom,
            occupied + 1);
    return oldestNumber == 0 ? added.beginAt(position, added.delivered) : added;
  }

  /** Removes a finished event. The checkpoint moves later. */
  public DeliveryWindow remove(UnfinishedEvent event) {
    return event.number() == 0
        ? this
        : new DeliveryWindow(checkpoint, issued, delivered, oldestNumber, replayFrom, occupied - 1);
  }

  /** Moves the checkpoint to the position before the oldest unfinished event. */
  public DeliveryWindow beginAt(long position, long number) {
    return new DeliveryWindow(position - 1, issued, delivered, number, replayFrom, occupied);
  }

  /** Moves the checkpoint to the last examined event. */
  public DeliveryWindow finishAll() {
    return beginAt(issued + 1, 0);
  }

  public DeliveryWindow withReplayFrom(long position) {
    return new DeliveryWindow(checkpoint, issued, delivered, oldestNumber, position, occupied);
  }
}
