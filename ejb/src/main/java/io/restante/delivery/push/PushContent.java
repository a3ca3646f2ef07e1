package io.restante.delivery.push;

import io.restante.content.Payloads;
import io.restante.engine.body.CloudEventData;
import java.util.regex.Pattern;

/** The body of a call, and its media type. */
record PushContent(String type, byte[] bytes) {
  private static final String JSON = "application/json";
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
    CloudEventData data = CloudEventData.of(message.payload(), message.headers());
    return new PushContent(
        data.form() == CloudEventData.Form.TEXT ? inUtf8(data.type()) : data.type(), data.bytes());
  }

  /** A text is stored as characters, so it is sent in UTF-8, whatever its sender has used. */
  private static String inUtf8(String type) {
    return Payloads.isText(type) ? CHARSET.matcher(type).replaceAll("") + "; charset=UTF-8" : type;
  }
}
