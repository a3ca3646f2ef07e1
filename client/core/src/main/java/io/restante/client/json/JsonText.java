package io.restante.client.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Splits JSON texts into the texts of their parts. A payload thus keeps its exact form. */
final class JsonText {
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          // With a table of names, a producer could fail whole answers by names that collide.
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .build();

  private JsonText() {}

  private interface Reader<T> {
    T read(JsonParser json) throws IOException;
  }

  static Map<String, String> fields(String object) {
    return read(object, "The text is not a JSON object.", json -> readFields(object, json));
  }

  static List<String> elements(String array) {
    return readArray(array, "The value is not a JSON array.", json -> value(array, json));
  }

  /** Returns the fields of each object in an array. */
  static List<Map<String, String>> objects(String array) {
    return readArray(
        array, "The value is not a JSON array of objects.", json -> readFields(array, json));
  }

  static String unquote(String string) {
    if (string.startsWith("\"") && string.indexOf('\\') < 0) {
      return string.substring(1, string.length() - 1);
    }
    return read(
        string,
        "The value is not a JSON string.",
        json -> {
          expect(json.hasToken(JsonToken.VALUE_STRING));
          return json.getText();
        });
  }

  static String quote(String text) {
    StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
    JsonStringEncoder.getInstance().quoteAsString(text, quoted);
    return quoted.append('"').toString();
  }

  /** Requires one value, so that a text cannot add fields to the object that has it. */
  static String requireValue(String name, String text) {
    return read(
        text,
        name + " must be one JSON value, such as {\"a\":1} or \"text\".",
        json -> value(text, json));
  }

  private static Map<String, String> readFields(String text, JsonParser json) throws IOException {
    expect(json.isExpectedStartObjectToken());
    Map<String, String> fields = new LinkedHashMap<>();
    for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
      json.nextToken();
      fields.put(name, value(text, json));
    }
    return fields;
  }

  private static <T> List<T> readArray(String array, String otherwise, Reader<T> element) {
    return read(
        array,
        otherwise,
        json -> {
          expect(json.isExpectedStartArrayToken());
          List<T> elements = new ArrayList<>();
          while (json.nextToken() != JsonToken.END_ARRAY) {
            elements.add(element.read(json));
          }
          return elements;
        });
  }

  private static String value(String text, JsonParser json) throws IOException {
    int start = (int) json.currentTokenLocation().getCharOffset();
    json.skipChildren().finishToken();
    return text.substring(
            start, Math.min(text.length(), (int) json.currentLocation().getCharOffset()))
        .strip();
  }

  private static <T> T read(String text, String otherwise, Reader<T> reader) {
    try (JsonParser json = JSON.createParser(text.toCharArray())) {
      expect(json.nextToken() != null);
      T value = reader.read(json);
      expect(json.nextToken() == null);
      return value;
    } catch (IOException malformed) {
      // The message of the cause may quote a payload.
      throw new IllegalArgumentException(otherwise);
    }
  }

  private static void expect(boolean condition) throws IOException {
    if (!condition) {
      throw new IOException("Unexpected token");
    }
  }
}
