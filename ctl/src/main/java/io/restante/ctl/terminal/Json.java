package io.restante.ctl.terminal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.restante.client.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts between JSON and plain values: maps, lists, strings, longs, doubles and booleans. */
public final class Json {
  private static final JsonFactory FACTORY =
      JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private Json() {}

  /** A JSON text that is written as it is, so that a number keeps its digits. */
  public record Raw(String json) {}

  /** Returns the value of a valid text. */
  public static Object read(String json) {
    return read(json, false);
  }

  /** Returns the value of a valid text, with each number as {@link Raw}. */
  public static Object readExactly(String json) {
    return read(json, true);
  }

  private static Object read(String json, boolean exact) {
    try (JsonParser parser = FACTORY.createParser(json)) {
      parser.nextToken();
      return value(parser, exact);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns why a text is not one JSON value. The result quotes nothing of the text. */
  public static Optional<String> fault(String text) {
    try (JsonParser parser = FACTORY.createParser(text)) {
      if (parser.nextToken() == null) {
        return Optional.of("it is empty");
      }
      parser.skipChildren().finishToken();
      return parser.nextToken() == null
          ? Optional.empty()
          : Optional.of("a second value begins in line " + parser.currentLocation().getLineNr());
    } catch (JsonProcessingException e) {
      if (e.getLocation() == null) {
        return Optional.of("it is nested too deeply, or has a number or a name that is too long");
      }
      return Optional.of(
          "it has %s in line %s, column %s"
              .formatted(
                  cause(e, text), e.getLocation().getLineNr(), e.getLocation().getColumnNr()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String cause(JsonProcessingException error, String text) {
    String message = error.getOriginalMessage();
    if (message.startsWith("Duplicate")) {
      return "a repeated field";
    }
    if (message.startsWith("Unexpected end-of-input")) {
      return "an unclosed bracket or string";
    }
    if (message.contains("comment")) {
      return "a comment";
    }
    if (message.startsWith("Unexpected character ('''")) {
      return "a single quote in place of a double one";
    }
    if (message.contains("was expecting comma")) {
      return "a missing comma";
    }
    int at = (int) Math.min(text.length(), Math.max(0, error.getLocation().getCharOffset()));
    return message.matches("(?s)Unexpected character \\('[}\\]]'.*")
            && text.substring(0, at).strip().endsWith(",")
        ? "a comma before the closing bracket"
        : "an error";
  }

  public static String write(Object value) {
    if (value instanceof Map<?, ?> fields) {
      return fields.entrySet().stream()
          .map(field -> write(field.getKey()) + ':' + write(field.getValue()))
          .collect(Collectors.joining(",", "{", "}"));
    }
    if (value instanceof Collection<?> items) {
      return items.stream().map(Json::write).collect(Collectors.joining(",", "[", "]"));
    }
    if (value instanceof String text) {
      return '"' + String.valueOf(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
    return value instanceof Raw raw ? raw.json() : String.valueOf(value);
  }

  public static JsonObject object(Map<?, ?> fields) {
    return JsonObject.parse(write(fields));
  }

  /** Returns an object without some fields. The others keep their exact text. */
  public static JsonObject without(JsonObject object, String... left) {
    Map<String, Object> fields = new LinkedHashMap<>();
    object.names().forEach(field -> fields.put(field, new Raw(object.json(field))));
    Stream.of(left).forEach(fields::remove);
    return object(fields);
  }

  private static Object value(JsonParser parser, boolean exact) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
          parser.nextToken();
          fields.put(name, value(parser, exact));
        }
        yield fields;
      }
      case START_ARRAY -> {
        List<Object> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          items.add(value(parser, exact));
        }
        yield items;
      }
      case VALUE_NUMBER_INT -> exact ? new Raw(parser.getText()) : parser.getLongValue();
      case VALUE_NUMBER_FLOAT -> exact ? new Raw(parser.getText()) : parser.getDoubleValue();
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      case VALUE_NULL -> null;
      default -> parser.getText();
    };
  }
}
