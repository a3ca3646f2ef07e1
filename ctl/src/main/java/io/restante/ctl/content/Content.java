package io.restante.ctl.content;

import io.restante.client.json.JsonObject;
import io.restante.content.Base64Text;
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
        : body(item);
  }

  /** Decodes the body of an envelope. A user may have written it in any form that the API takes. */
  static byte[] body(JsonObject item) {
    return Base64Text.decode(Objects.requireNonNullElse(item.text("body"), ""))
        .orElseThrow(() -> Failure.invalid("The field body must be base64."));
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
