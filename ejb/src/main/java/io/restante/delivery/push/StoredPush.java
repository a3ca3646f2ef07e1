package io.restante.delivery.push;

import io.restante.identifier.Address;
import io.restante.platform.backoff.BackOff;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.time.Duration;

/** A push with its queue or group, as they were read at one time. */
public record StoredPush(Push row, Address source, int maxLeaseSeconds) {
  /** For the query. Either the queue is null, or the topic and the group. */
  public StoredPush(
      Push row, String domain, String queue, String topic, String group, Integer maxLeaseSeconds) {
    this(
        row,
        queue == null
            ? new GroupAddress(new TopicAddress(domain, topic), group)
            : new QueueAddress(domain, queue),
        maxLeaseSeconds);
  }

  BackOff backOff() {
    return row.backOff();
  }

  /** As {@link Push#isSame}. */
  boolean isSame(StoredPush other) {
    return source.equals(other.source) && row.isSame(other.row);
  }

  StoredPush with(Push changed) {
    return new StoredPush(changed, source, maxLeaseSeconds);
  }

  /** Returns the time limit of a call. */
  Duration timeout() {
    return Duration.ofSeconds(row.timeoutSeconds());
  }

  /** Returns the length of a lease. A call takes half of it, and the rest is for the settlement. */
  Duration lease() {
    return Duration.ofSeconds(Math.min(2L * row.timeoutSeconds(), maxLeaseSeconds));
  }

  /** Returns true if the source allows no lease that is long enough for a call. */
  boolean needsRenewals() {
    return 2L * row.timeoutSeconds() > maxLeaseSeconds;
  }

  /** Returns a request that is refused if protected parts would be missing. */
  ReceiveRequest request(int messages) {
    return new ReceiveRequest(null, messages, ReceiveRequest.MAX_BYTES, lease()).withComplete(true);
  }
}
