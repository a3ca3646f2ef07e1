package io.restante.web.stream;

import io.restante.web.json.Json;
import java.nio.charset.StandardCharsets;

/** Writes the field {@code data} of server-sent events. */
public final class EventData {
  private EventData() {}

  /**
   * Returns a view as one line of JSON. A payload from a session bean may have line breaks. Python
   * also ends a line at three characters that JSON allows in strings.
   */
  public static String of(Record view) {
    return new String(Json.write(view), StandardCharsets.UTF_8)
        .replace('\r', ' ')
        .replace('\n', ' ')
        .replace("\u0085", "\\u0085")
        .replace("\u2028", "\\u2028")
        .replace("\u2029", "\\u2029");
  }
}
