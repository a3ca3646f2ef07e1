package io.restante.node.consumer;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The consumers and the receive activity of one queue or group.
 *
 * @param lastReceiveAt the last request for messages, also one that got none; or null
 * @param waitingReceives the receives that wait for a message, also those of links, beans and
 *     pushes
 */
public record Consumption(
    Instant lastReceiveAt, int waitingReceives, List<SourceConsumer> consumers) {

  static final Consumption NONE = new Consumption(null, 0, List.of());

  private static final int MAX_LISTED_CONSUMERS = 100;

  Consumption plus(Consumption other) {
    return new Consumption(
        Stream.of(lastReceiveAt, other.lastReceiveAt)
            .filter(Objects::nonNull)
            .max(Instant::compareTo)
            .orElse(null),
        waitingReceives + other.waitingReceives,
        Stream.concat(consumers.stream(), other.consumers.stream())
            .sorted(Comparator.comparing(consumer -> consumer.error() == null))
            .limit(MAX_LISTED_CONSUMERS)
            .toList());
  }

  /** Returns the use at a time. A receive that waits counts as a request at that time. */
  Consumption asOf(Instant now) {
    return waitingReceives == 0 ? this : new Consumption(now, waitingReceives, consumers);
  }

  boolean hasError() {
    return consumers.stream().anyMatch(consumer -> consumer.error() != null);
  }
}
