package io.restante.ctl.content;

import io.restante.client.json.JsonObject;
import io.restante.content.Payloads;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import java.util.Objects;

/** The content of a message, an event or an envelope, as the server shows it. */
public final class Content {

  private Content() {}

  /** Returns the bytes that were sent. */
  public static byte[] bytes(JsonObject item) {
    requireComplete(item);
    return item.names().contains("payload")
        ? Payloads.bytes(item.text("contentType"), payload(item))
        : Objects.requireNonNullElse(item.bytes("body"), new byte[0]);
  }

  static String payload(JsonObject item) {
    return Objects.requireNonNullElse(item.json("payload"), "null");
  }

  static void requireComplete(JsonObject item) {
    if (item.has("redacted")) {
      throw new Failure(
          ExitCode.REFUSED,
          "The content lacks its protected parts. Read it with the grant protected:read.");
    }
  }
}
