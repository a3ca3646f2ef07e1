package io.restante.web.stream;

import io.restante.web.json.Json;
import java.nio.charset.StandardCharsets;

/**
 * A server-sent event as the text that a client gets. RESTEasy would look up a writer for each
 * event, and copy its data byte by byte.
 */
public record ServerSentEvent(String text) {
  public static final ServerSentEvent HEARTBEAT = new ServerSentEvent(": \n\n");

  /**
   * Returns a heartbeat whose id a client remembers. It dispatches no event, as there is no data.
   */
  public static ServerSentEvent heartbeat(long id) {
    return new ServerSentEvent(": \nid: " + id + "\n\n");
  }

  /** Returns an event without content, which also sets the time after which a client reconnects. */
  public static ServerSentEvent signal(String name, long retryMillis) {
    return new ServerSentEvent("event: " + name + "\nretry: " + retryMillis + "\ndata: {}\n\n");
  }

  public static ServerSentEvent of(Record view) {
    return new ServerSentEvent(data(view));
  }

  public static ServerSentEvent withId(long id, Record view) {
    return new ServerSentEvent("id: " + id + "\n" + data(view));
  }

  static ServerSentEvent named(String name, Record view) {
    return new ServerSentEvent("event: " + name + "\n" + data(view));
  }

  /**
   * Returns a view as one line of JSON, and the end of its event. A payload from a session bean may
   * have line breaks. Python also ends a line at three characters that JSON allows in strings.
   */
  private static String data(Record view) {
    String json =
        new String(Json.write(view), StandardCharsets.UTF_8)
            .replace('\r', ' ')
            .replace('\n', ' ')
            .replace("\u0085", "\\u0085")
            .replace("\u2028", "\\u2028")
            .replace("\u2029", "\\u2029");
    return "data: " + json + "\n\n";
  }
}
