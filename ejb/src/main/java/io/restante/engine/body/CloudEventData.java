package io.restante.engine.body;

import io.restante.content.Payloads;
import io.restante.error.ValidationFailedException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The data of a payload that has no content type. A CloudEvent is such a payload, and its headers
 * say whether it is JSON, text, or bytes in base64.
 *
 * @param bytes JSON and text are in UTF-8
 */
public record CloudEventData(Form form, String type, byte[] bytes) {
  /** The header that marks a payload in base64. */
  static final String BASE64 = "data_base64";

  private static final String DATA_TYPE = "datacontenttype";
  private static final String JSON_TYPE = "application/json";
  private static final String BYTES_TYPE = "application/octet-stream";
  private static final String TEXT_TYPE = "text/plain";
  private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]+/[!-~][ -~]*");
  private static final Pattern ANY_JSON = Pattern.compile("(?i)[^/;]+/([^;]*\\+)?json *(;.*)?");

  /** How the payload has the data. */
  public enum Form {
    JSON,
    TEXT,
    BYTES
  }

  /** Any producer can set the headers. If the payload does not fit them, it counts as JSON. */
  public static CloudEventData of(String payload, Map<String, String> headers) {
    try {
      return read(payload, headers);
    } catch (ValidationFailedException contradiction) {
      return new CloudEventData(Form.JSON, JSON_TYPE, Payloads.bytes(null, payload));
    }
  }

  private static CloudEventData read(String payload, Map<String, String> headers) {
    String named = headers.get(DATA_TYPE);
    String type = named != null && MEDIA_TYPE.matcher(named).matches() ? named : null;
    if (headers.containsKey(BASE64)) {
      return new CloudEventData(
          Form.BYTES,
          Objects.requireNonNullElse(type, BYTES_TYPE),
          Payloads.bytes(BYTES_TYPE, payload));
    }
    if (type == null || ANY_JSON.matcher(type).matches()) {
      return new CloudEventData(
          Form.JSON, Objects.requireNonNullElse(type, JSON_TYPE), Payloads.bytes(null, payload));
    }
    return payload.equals("null")
        ? new CloudEventData(Form.BYTES, type, new byte[0])
        : new CloudEventData(Form.TEXT, type, Payloads.bytes(TEXT_TYPE, payload));
  }
}
