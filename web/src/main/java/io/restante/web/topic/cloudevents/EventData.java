package io.restante.web.topic.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;

import io.restante.content.Base64Text;
import io.restante.content.Payloads;
import io.restante.engine.body.JsonText;
import io.restante.error.ValidationFailedException;
import io.restante.web.json.Json;
import io.restante.web.json.RawJson;
import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The data of a CloudEvent as a payload. The payload depends only on the data and its media type,
 * so the binary and the structured form of an event are the same content.
 *
 * @param payload JSON data as it is, text as a string, and other data as a string in base64
 * @param contentType the media type, or null
 * @param sentBytes the data if they were sent as bytes, and otherwise null
 */
record EventData(RawJson payload, String contentType, boolean base64, byte[] sentBytes) {
  static final String DATA = "data";

  /**
   * The field with binary data, and the header that marks its payload. No attribute has this name.
   */
  static final String BASE64 = "data_base64";

  static final RawJson NONE = new RawJson("null");

  private static final Pattern JSON = Pattern.compile("(?i)[^/;]+/([^;]*\\+)?json *(;.*)?");
  private static final Pattern TEXT =
      Pattern.compile("(?i)(text/[^; ]+|[^/;]+/([^;]*\\+)?xml) *(; *charset=\"?utf-8\"?)?");

  /** Converts the fields {@code data} and {@code data_base64} of the structured form. */
  static EventData ofFields(RawJson data, RawJson base64, String contentType) {
    if (base64.equals(NONE)) {
      return data.equals(NONE) || isJson(contentType)
          ? ofJson(data, contentType)
          : convert(string(data).orElseThrow(EventData::notString).getBytes(UTF_8), contentType);
    }
    if (!data.equals(NONE)) {
      throw new ValidationFailedException("data and data_base64", "exclude each other");
    }
    return ofBytes(
        decode(base64).orElseThrow(() -> new ValidationFailedException(BASE64, "must be base64")),
        contentType);
  }

  /** Returns a value of {@code data_base64} in the form that is decoded and hashed. */
  static RawJson standardBase64(RawJson sent) {
    return string(sent)
        .flatMap(text -> Optional.of(Base64Text.standard(text)).filter(not(text::equals)))
        .map(standard -> new RawJson(Payloads.quote(standard)))
        .orElse(sent);
  }

  /** Converts bytes. Without a media type, they count as JSON if they are well-formed JSON. */
  static EventData ofBytes(byte[] bytes, String contentType) {
    EventData data = convert(bytes, contentType);
    return new EventData(data.payload, data.contentType, data.base64, bytes);
  }

  /** Returns the data as text: the JSON, the string, or the UTF-8 that is in base64. */
  String text() {
    if (base64) {
      return new String(decode(payload).orElseThrow(), UTF_8);
    }
    return isJson(contentType) ? payload.text() : string(payload).orElse("");
  }

  private static EventData convert(byte[] bytes, String contentType) {
    if (bytes.length == 0) {
      return ofJson(NONE, contentType);
    }
    if (contentType == null) {
      Optional<RawJson> json = untypedJson(bytes);
      if (json.isPresent()) {
        return ofJson(json.get(), null);
      }
    } else if (isJson(contentType)) {
      return ofJson(typedJson(bytes), contentType);
    }
    Optional<String> text =
        contentType != null && TEXT.matcher(contentType).matches() ? utf8(bytes) : Optional.empty();
    byte[] payload = Json.write(text.orElseGet(() -> Base64.getEncoder().encodeToString(bytes)));
    return new EventData(
        new RawJson(new String(payload, UTF_8)), contentType, text.isEmpty(), null);
  }

  /** Deeper JSON counts as other bytes, as it always has, so that its hash stays the same. */
  private static Optional<RawJson> untypedJson(byte[] bytes) {
    try {
      return Optional.of((RawJson) Json.read(new ByteArrayInputStream(bytes), RawJson.class))
          .filter(json -> JsonText.depth(json.text()) <= JsonText.FORMER_MAX_DEPTH);
    } catch (ValidationFailedException malformed) {
      return Optional.empty();
    }
  }

  private static RawJson typedJson(byte[] bytes) {
    try {
      return (RawJson) Json.read(Json.withoutMark(new ByteArrayInputStream(bytes)), RawJson.class);
    } catch (ValidationFailedException malformed) {
      throw new ValidationFailedException(
          DATA, "must be well-formed JSON, as its media type says. It " + malformed.rule());
    }
  }

  /**
   * Converts a stored payload. If the headers contradict it, it counts as JSON: any producer can
   * set headers.
   */
  static EventData ofPayload(RawJson payload, String contentType, boolean base64) {
    if (base64 && decode(payload).isPresent()) {
      return new EventData(payload, contentType, true, null);
    }
    boolean fits = isJson(contentType) || payload.equals(NONE) || isString(payload);
    return ofJson(payload, fits ? contentType : null);
  }

  /** Returns the text of a JSON string, or nothing for another value. */
  static Optional<String> string(RawJson value) {
    return isString(value)
        ? Optional.of(
            (String)
                Json.read(new ByteArrayInputStream(value.text().getBytes(UTF_8)), String.class))
        : Optional.empty();
  }

  /** Returns the text, or nothing if the bytes are not well-formed UTF-8. */
  static Optional<String> utf8(byte[] bytes) {
    try {
      return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException malformed) {
      return Optional.empty();
    }
  }

  private static EventData ofJson(RawJson data, String contentType) {
    boolean implied = contentType == null && !data.equals(NONE);
    return new EventData(data, implied ? MediaType.APPLICATION_JSON : contentType, false, null);
  }

  private static Optional<byte[]> decode(RawJson base64) {
    try {
      return string(base64).filter(text -> text.length() % 4 == 0).map(Base64.getDecoder()::decode);
    } catch (IllegalArgumentException | ValidationFailedException malformed) {
      return Optional.empty();
    }
  }

  private static boolean isString(RawJson value) {
    return value.text().startsWith("\"");
  }

  private static boolean isJson(String contentType) {
    return contentType == null || JSON.matcher(contentType).matches();
  }

  private static ValidationFailedException notString() {
    return new ValidationFailedException(DATA, "must be a string if its media type is not JSON");
  }
}
