package io.restante.web.topic.group;

import io.restante.error.ValidationFailedException;
import io.restante.queue.QueueOrdering;
import io.restante.queue.RetryJitter;
import io.restante.topic.EventFilter;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupStart;
import io.restante.topic.ParkedEvent;
import io.restante.web.json.Json;
import io.restante.web.json.RawJson;
import io.restante.web.request.Defaults;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The settings of a group to create or change. An absent field keeps its value, or gets the default
 * in a new group.
 *
 * @param start where a new group begins: {@code "BEGINNING"}, {@code "END"}, or an object with
 *     {@code after}, {@code time} or {@code group}
 * @param expectedGeneration the generation that the group must have if a setting changes. Needed to
 *     change the filter or the ordering
 * @param checkFilter true to check only the form of the filter, and store nothing
 */
public record GroupRequest(
    Filter filter,
    QueueOrdering ordering,
    ParkedEvent parkedHead,
    Integer maxWindow,
    Integer maxDeadLetters,
    Integer maxAttempts,
    Integer maxLeaseSeconds,
    Long retryBaseMillis,
    Long retryMaxMillis,
    Double retryFactor,
    RetryJitter retryJitter,
    String deadLetterQueue,
    @Schema(implementation = Object.class) RawJson start,
    Long expectedGeneration,
    Boolean checkFilter) {

  /** The events that a group gets. */
  @Schema(name = "EventFilter")
  public record Filter(
      List<String> types, List<String> keys, Map<String, List<String>> headers, String selector) {
    static Filter of(EventFilter filter) {
      return new Filter(
          filter.types().isEmpty() ? null : filter.types(),
          filter.keys().isEmpty() ? null : filter.keys(),
          filter.headers().isEmpty() ? null : filter.headers(),
          filter.selector());
    }
  }

  /** A place in a topic. */
  @Schema(name = "GroupPlace")
  public record Start(Long after, Instant time, String group) {}

  EventFilter filterOr(EventFilter present) {
    return filter == null
        ? present
        : new EventFilter(filter.types(), filter.keys(), filter.headers(), filter.selector());
  }

  GroupSettings applyTo(GroupSettings present) {
    return new GroupSettings(
        filterOr(present.filter()),
        or(ordering, present.ordering()),
        or(parkedHead, present.parkedHead()),
        or(maxWindow, present.maxWindow()),
        or(maxDeadLetters, present.maxDeadLetters()),
        or(maxAttempts, present.maxAttempts()),
        or(maxLeaseSeconds, present.maxLeaseSeconds()),
        Defaults.retry(present.retry(), retryBaseMillis, retryMaxMillis, retryFactor, retryJitter),
        or(deadLetterQueue, present.deadLetterQueue()));
  }

  /** Returns the place that a field names, or null if it is absent. */
  static GroupStart start(String field, RawJson json) {
    if (json == null || json.text().equals("null")) {
      return null;
    }
    return switch (json.text()) {
      case "\"BEGINNING\"" -> GroupStart.BEGINNING;
      case "\"END\"" -> GroupStart.END;
      default -> place(field, json.text());
    };
  }

  private static GroupStart place(String field, String text) {
    if (text.startsWith("{")) {
      Start start = readStart(field, text);
      if (Stream.of(start.after(), start.time(), start.group()).filter(x -> x != null).count()
          == 1) {
        return new GroupStart(false, start.after(), start.time(), start.group());
      }
    }
    throw new ValidationFailedException(
        field, "must be BEGINNING, END, or an object with one of after, time and group");
  }

  private static Start readStart(String field, String text) {
    try {
      return (Start)
          Json.readPart(
              new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), Start.class);
    } catch (ValidationFailedException e) {
      throw new ValidationFailedException(field + "." + e.field(), e.rule());
    }
  }

  private static <T> T or(T wanted, T present) {
    return wanted == null ? present : wanted;
  }
}
