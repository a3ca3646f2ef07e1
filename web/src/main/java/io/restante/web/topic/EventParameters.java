package io.restante.web.topic;

import io.restante.error.ValidationFailedException;
import io.restante.topic.EventQuery;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.QueryValues;
import jakarta.ws.rs.QueryParam;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The query parameters of a read. */
public class EventParameters {
  private static final int MAX_WAIT_SECONDS = 25;

  @Parameter(description = "Only events after this position")
  @QueryParam("after")
  private String after;

  @Parameter(description = "Only events that were published at this time or later")
  @QueryParam("from")
  private String from;

  @Parameter(description = "`nextCursor` of the previous page")
  @QueryParam("cursor")
  private String cursor;

  @Parameter(description = "1 to 1000. Default: 100")
  @QueryParam("limit")
  private String limit;

  @Parameter(description = "Only events of this type")
  @QueryParam("type")
  private String type;

  @Parameter(description = "Only events with this key")
  @QueryParam("key")
  private String key;

  @Parameter(description = "0 to 25. Default: 0")
  @QueryParam("waitSeconds")
  private String waitSeconds;

  @Parameter(description = "The read fails if the topic has another generation")
  @QueryParam("expectedGeneration")
  private String expectedGeneration;

  /**
   * Returns the query.
   *
   * @param position returns the position in a cursor
   * @throws ValidationFailedException if a parameter is outside its range
   */
  EventQuery query(ToLongFunction<String> position) {
    if (Stream.of(after, from, cursor).filter(start -> start != null).count() > 1) {
      throw new ValidationFailedException("after, from and cursor", "exclude each other");
    }
    return new EventQuery(
        cursor == null ? number("after", after) : Long.valueOf(position.applyAsLong(cursor)),
        QueryValues.time("from", from),
        type,
        key,
        (int) QueryNumbers.parse("limit", limit, EventQuery.DEFAULT_LIMIT, 1, EventQuery.MAX_LIMIT),
        number("expectedGeneration", expectedGeneration));
  }

  /** Returns the query of the URL that continues this read at a cursor. */
  String continueAt(String nextCursor) {
    return "cursor="
        + nextCursor
        + parameter("limit", limit)
        + parameter("type", type)
        + parameter("key", key)
        + parameter("waitSeconds", waitSeconds)
        + parameter("expectedGeneration", expectedGeneration);
  }

  private static String parameter(String name, String value) {
    return value == null ? "" : "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  Duration waiting() {
    return Duration.ofSeconds(
        QueryNumbers.parse("waitSeconds", waitSeconds, 0, 0, MAX_WAIT_SECONDS));
  }

  static Long number(String name, String text) {
    return text == null ? null : Long.valueOf(QueryNumbers.parse(name, text, 0, 0, Long.MAX_VALUE));
  }
}
