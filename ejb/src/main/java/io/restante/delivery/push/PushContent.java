package io.restante.delivery.push;

import io.restante.content.Payloads;
import io.restante.error.ValidationFailedException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** The body of a call, and its media type. */
record PushContent(String type, byte[] bytes) {
  private static final String JSON = "application/json";
  private static final String BYTES = "application/octet-stream";
  private static final String TEXT = "text/plain";

  /** A CloudEvent has no content type of its own. These headers say how to read its payload. */
  private static final String DATA_TYPE = "datacontenttype";

  private static final String DATA_BASE64 = "data_base64";

  private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]+/[!-~][ -~]*");
  private static final Pattern JSON_TYPE = Pattern.compile("(?i)[^/;]+/([^;]*\\+)?json *(;.*)?");
  private static final Pattern CHARSET = Pattern.compile("(?i) *; *charset=\"?[^\"; ]*\"?");

  static PushContent ofJson(byte[] json) {
    return new PushContent(JSON, json);
  }

  /** Returns the JSON, the text or the bytes of a message, or the data of a CloudEvent. */
  static PushContent ofPayload(PushedMessage message) {
    String type = message.contentType();
    if (type != null) {
      return new PushContent(inUtf8(type), Payloads.bytes(type, message.payload()));
    }
    try {
      return ofData(message.payload(), message.headers());
    } catch (ValidationFailedException contradiction) {
      // Any producer can set the headers. If the payload does not fit them, it counts as JSON.
      return ofJson(Payloads.bytes(null, message.payload()));
    }
  }

  private static PushContent ofData(String payload, Map<String, String> headers) {
    String named = headers.get(DATA_TYPE);
    String type = named != null && MEDIA_TYPE.matcher(named).matches() ? named : null;
    if (headers.containsKey(DATA_BASE64)) {
      return new PushContent(
          Objects.requireNonNullElse(type, BYTES), Payloads.bytes(BYTES, payload));
    }
    if (type == null || JSON_TYPE.matcher(type).matches()) {
      return new PushContent(Objects.requireNonNullElse(type, JSON), Payloads.bytes(null, payload));
    }
    return new PushContent(
        inUtf8(type), payload.equals("null") ? new byte[0] : Payloads.bytes(TEXT, payload));
  }

  /** A text is stored as characters, so it is sent in UTF-8, whatever its sender has used. */
  private static String inUtf8(String type) {
    return Payloads.isText(type) ? CHARSET.matcher(type).replaceAll("") + "; charset=UTF-8" : type;
  }
}
