package io.restante.queue.administration;

import io.restante.queue.MessageState;
import io.restante.queue.message.QueueMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The state of a purge after a batch. A purge passes all unfinished messages by ascending sequence.
 *
 * @param after the next batch begins after this sequence
 * @param hasMore whether there may be more messages to cancel
 * @param purged the messages that the purge has cancelled
 * @param leased the messages that stay because a consumer has them
 * @param returned the waiting messages that stay because the caller may not have counted them
 * @param parked the messages that stay because they have no attempts left
 */
public record PurgeBatch(
    long after, boolean hasMore, long purged, long leased, long returned, long parked) {
  static final PurgeBatch FIRST = new PurgeBatch(0, true, 0, 0, 0, 0);

  /** The clocks of nodes differ, so a later message may have an earlier time. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

  /**
   * Returns the state after the next batch.
   *
   * @param found the messages that the batch has read
   * @param before only messages that were sent up to this time are purged
   */
  PurgeBatch next(List<QueueMessage> found, Instant before, long purgedNow, long returnedNow) {
    QueueMessage last = found.isEmpty() ? null : found.get(found.size() - 1);
    List<MessageState> staying =
        found.stream()
            .filter(message -> !message.enqueuedAt().isAfter(before))
            .map(message -> message.shown().state())
            .toList();
    return new PurgeBatch(
        last == null ? after : last.sequence(),
        found.size() == MessageAdministration.PURGE_BATCH_SIZE
            && last.enqueuedAt().isBefore(before.plus(MAX_CLOCK_SKEW)),
        purged + purgedNow,
        leased + staying.stream().filter(state -> state == MessageState.LEASED).count(),
        returned + returnedNow,
        parked + staying.stream().filter(MessageState::isParked).count());
  }
}
