package io.restante.web.topic.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.restante.error.ValidationFailedException;
import io.restante.web.json.Json;
import io.restante.web.json.RawJson;
import java.io.ByteArrayInputStream;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The part of a CloudEvent that its payload and headers lack. These are the same for all forms of
 * an event, so that plain reads, filters and the hash do not depend on the form.
 *
 * <p>It is stored as one line of JSON, followed by the {@code spelling} if there is one.
 *
 * @param fields the fields whose values were numbers, booleans, null or empty data
 * @param data the field in which the data were sent, if it is not that of the payload
 * @param untyped true if the event had no media type, but its headers have one
 * @param spelling JSON that was sent as bytes, if the payload has other white space or escapes
 */
record OriginalForm(
    Map<String, RawJson> fields, Data data, Boolean untyped, @JsonIgnore String spelling) {

  /** The forms of data. */
  enum Data {
    /** A string, whose UTF-8 is the payload in base64. */
    TEXT,
    /** Bytes, which are the payload as JSON or as a string. */
    BYTES
  }

  /** Returns the text to store, or null if payload and headers lack nothing. */
  String toText() {
    if (fields.isEmpty() && data == null && untyped == null) {
      return null;
    }
    String line = new String(Json.write(this), UTF_8);
    return spelling == null ? line : line + '\n' + spelling;
  }

  /** Returns the form of a stored text. A session bean can store any text, so it may be nothing. */
  static Optional<OriginalForm> of(String text) {
    if (text == null) {
      return Optional.empty();
    }
    String[] parts = text.split("\n", 2);
    try {
      OriginalForm form =
          (OriginalForm)
              Json.read(new ByteArrayInputStream(parts[0].getBytes(UTF_8)), OriginalForm.class);
      return Optional.of(
          new OriginalForm(
              Objects.requireNonNullElse(form.fields, Map.of()),
              form.data,
              form.untyped,
              parts.length > 1 ? parts[1] : null));
    } catch (ValidationFailedException malformed) {
      return Optional.empty();
    }
  }

  /** Changes the fields of the event that a stored payload and its headers give. */
  void restore(Map<String, Object> event, EventData stored) {
    if (data == Data.BYTES) {
      event.remove(EventData.DATA);
      String text = spelling == null ? stored.text() : spelling;
      event.put(EventData.BASE64, Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    } else if (data == Data.TEXT && stored.base64()) {
      event.remove(EventData.BASE64);
      event.put(EventData.DATA, stored.text());
    }
    if (untyped != null) {
      event.remove(Attributes.CONTENT_TYPE);
    }
    event.putAll(fields);
  }
}
