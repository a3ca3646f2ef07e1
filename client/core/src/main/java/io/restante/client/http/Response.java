package io.restante.client.http;

import io.restante.client.json.JsonObject;
import java.net.http.HttpHeaders;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * A successful answer.
 *
 * @param body empty if the answer has none
 */
public record Response(int status, HttpHeaders headers, JsonObject body) {
  /** Returns the time of the server, cut to seconds. */
  public Optional<Instant> date() {
    return headers
        .firstValue("Date")
        .map(date -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from));
  }
}
