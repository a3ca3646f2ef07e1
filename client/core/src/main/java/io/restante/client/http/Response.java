package io.restante.client.http;

import io.restante.client.json.JsonObject;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * A successful answer.
 *
 * @param body empty if the answer has none
 * @param download the time between the headers and the end of the body
 */
public record Response(int status, HttpHeaders headers, JsonObject body, Duration download) {
  /** Creates an answer whose body has arrived with its headers. */
  public Response(int status, HttpHeaders headers, JsonObject body) {
    this(status, headers, body, Duration.ZERO);
  }

  /** Returns the time of the server, cut to seconds. */
  public Optional<Instant> date() {
    try {
      return headers
          .firstValue("Date")
          .map(date -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from));
    } catch (DateTimeParseException ofProxy) {
      return Optional.empty();
    }
  }
}
