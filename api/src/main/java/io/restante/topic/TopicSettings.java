package io.restante.topic;

import io.restante.error.Ranges;
import io.restante.identifier.Identifiers;
import io.restante.queue.QueuePolicy;
import java.util.Collection;
import java.util.List;

/**
 * The settings of a topic.
 *
 * <p>In the Java client, an enum is null if the value of the server is newer than the client. A
 * request with such settings keeps that value.
 *
 * @param maxEvents the greatest number of events that the topic retains
 * @param maxBytes the greatest total size of these events
 * @param payloadLimitBytes the largest event, at most 15 MiB and at most {@code maxBytes}. The size
 *     of an event is that of the payload, of the headers as JSON, and 4 bytes
 * @param whenFull what the topic does if it has no room for a new event
 * @param retainSeconds how long events are retained, 60 or more. 0 retains them until a purge
 * @param pinSeconds how long after its publish an event is retained for groups that have not
 *     finished it, 60 or more. 0 sets no limit
 * @param maxGroups the greatest number of consumer groups
 * @param latestPerKey whether the last removed event of each key stays readable
 * @param filterHeaders the names of up to 8 headers that are also stored unencrypted, so that
 *     groups can filter by them
 */
public record TopicSettings(
    long maxEvents,
    long maxBytes,
    int payloadLimitBytes,
    WhenFull whenFull,
    long retainSeconds,
    long pinSeconds,
    int maxGroups,
    boolean latestPerKey,
    List<String> filterHeaders) {
  /** The settings of a topic that is created without any. */
  public static final TopicSettings DEFAULT =
      new TopicSettings(
          100_000, 1L << 30, 256 << 10, WhenFull.REFUSE, 0, 0, 1_000, false, List.of());

  private static final int LARGEST_PAYLOAD = QueuePolicy.LARGEST_PAYLOAD_LIMIT;
  private static final int MAX_GROUPS = 100_000;
  private static final int MAX_HEADERS = 8;
  private static final long SHORTEST = 60;

  /** 100 years. */
  private static final long LONGEST = 3_153_600_000L;

  /**
   * @throws io.restante.error.ValidationFailedException if a setting is out of bounds, or
   *     contradicts another one
   */
  public TopicSettings {
    require(maxEvents >= 1, "maxEvents", "must be at least 1");
    require(maxBytes >= 1, "maxBytes", "must be at least 1");
    require(
        payloadLimitBytes >= 1 && payloadLimitBytes <= LARGEST_PAYLOAD,
        "payloadLimitBytes",
        "must be 1 to " + LARGEST_PAYLOAD);
    require(
        payloadLimitBytes <= maxBytes,
        "payloadLimitBytes",
        "is %d and must be at most maxBytes, which is %d".formatted(payloadLimitBytes, maxBytes));
    requireSeconds("retainSeconds", retainSeconds);
    requireSeconds("pinSeconds", pinSeconds);
    require(maxGroups >= 1 && maxGroups <= MAX_GROUPS, "maxGroups", "must be 1 to " + MAX_GROUPS);
    filterHeaders = requireHeaderNames("filterHeaders", filterHeaders);
  }

  /** Returns the names of headers for filters, sorted, if they are valid. */
  static List<String> requireHeaderNames(String field, Collection<String> names) {
    require(names.size() <= MAX_HEADERS, field, "must have at most " + MAX_HEADERS + " names");
    return names.stream()
        .map(name -> Identifiers.require(field, name))
        .distinct()
        .sorted()
        .toList();
  }

  private static void requireSeconds(String field, long seconds) {
    require(
        seconds == 0 || (seconds >= SHORTEST && seconds <= LONGEST),
        field,
        "must be 0, or " + SHORTEST + " to " + LONGEST);
  }

  private static void require(boolean valid, String field, String rule) {
    if (!valid) {
      Ranges.exceeded(field, rule);
    }
  }
}
