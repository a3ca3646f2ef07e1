package io.restante.engine.body;

import io.restante.content.AmqpForm;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.UnicodeText;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Validates JSON texts with the limits of the REST API, and compares them. */
public final class JsonText {
  /** The most levels of arrays and objects in a payload or value. */
  public static final int MAX_DEPTH = 64;

  /** The most levels that builds before migration 018 accept. */
  public static final int FORMER_MAX_DEPTH = 16;

  // The limits of the parser of REST requests.
  private static final int MAX_NAME_LENGTH = 50_000;
  private static final int MAX_NUMBER_LENGTH = 1_000;

  /** The methods of {@code Json} look up the provider with each call. */
  private static final JsonParserFactory PARSERS = Json.createParserFactory(Map.of());

  private JsonText() {}

  /**
   * Requires that a text is one JSON value that REST accepts too. Otherwise a peer would refuse
   * each batch in which it is forwarded.
   *
   * @throws ValidationFailedException if it is not, if it has too many levels, a repeated or huge
   *     name, or a huge number, or if a string in it has a lone surrogate
   */
  public static void require(String field, String text) {
    try (JsonParser parser = PARSERS.createParser(new StringReader(text))) {
      Deque<Set<String>> levels = new ArrayDeque<>();
      while (parser.hasNext()) {
        switch (parser.next()) {
          case KEY_NAME -> requireName(field, parser.getString(), levels.element());
          case VALUE_STRING -> UnicodeText.require(field, parser.getString());
          case VALUE_NUMBER -> requireNumber(field, parser.getString());
          case START_ARRAY, START_OBJECT -> {
            levels.push(new HashSet<>());
            requireDepth(field, levels.size());
          }
          case END_ARRAY, END_OBJECT -> levels.pop();
          default -> {}
        }
      }
    } catch (JsonException notJson) {
      throw new ValidationFailedException(field, "must be a JSON value");
    }
  }

  /** Requires the content of a session bean's call, which no parser has checked. */
  public static void requirePayload(String payload, AmqpForm amqp) {
    if (amqp != null) {
      throw new ValidationFailedException("amqp", "must be null");
    }
    require("payload", payload);
  }

  /** Returns true if {@link #require} accepts a text. */
  static boolean isValid(String text) {
    try {
      require("payload", text);
      return !text.isBlank();
    } catch (ValidationFailedException invalid) {
      return false;
    }
  }

  /** Returns the levels of arrays and objects in a well-formed text. */
  public static int depth(String text) {
    int deepest = 0;
    try (JsonParser parser = Json.createParser(new StringReader(text))) {
      for (int depth = 0; parser.hasNext(); deepest = Math.max(deepest, depth)) {
        depth +=
            switch (parser.next()) {
              case START_ARRAY, START_OBJECT -> 1;
              case END_ARRAY, END_OBJECT -> -1;
              default -> 0;
            };
      }
    }
    return deepest;
  }

  /**
   * Returns true if two well-formed texts are the same value. White space, escapes, the order of
   * members and the spelling of numbers make no difference.
   */
  public static boolean areEqual(String first, String second) {
    try (JsonReader one = Json.createReader(new StringReader(first));
        JsonReader other = Json.createReader(new StringReader(second))) {
      return areEqual(one.readValue(), other.readValue());
    } catch (JsonException | NumberFormatException | UnsupportedOperationException hugeNumber) {
      return false;
    }
  }

  private static boolean areEqual(JsonValue first, JsonValue second) {
    if (first instanceof JsonNumber one && second instanceof JsonNumber other) {
      return one.bigDecimalValue().compareTo(other.bigDecimalValue()) == 0;
    }
    if (first instanceof JsonArray one && second instanceof JsonArray other) {
      return one.size() == other.size()
          && IntStream.range(0, one.size()).allMatch(i -> areEqual(one.get(i), other.get(i)));
    }
    if (first instanceof JsonObject one && second instanceof JsonObject other) {
      return one.keySet().equals(other.keySet())
          && one.keySet().stream().allMatch(name -> areEqual(one.get(name), other.get(name)));
    }
    return first.equals(second);
  }

  private static void requireDepth(String field, int depth) {
    if (depth > MAX_DEPTH) {
      throw new ValidationFailedException(field, "must have at most " + MAX_DEPTH + " levels");
    }
  }

  private static void requireName(String field, String name, Set<String> earlier) {
    UnicodeText.require(field, name);
    if (name.length() > MAX_NAME_LENGTH || !earlier.add(name)) {
      throw new ValidationFailedException(
          field, "must have names that are unique in their object, with at most 50,000 characters");
    }
  }

  private static void requireNumber(String field, String number) {
    if (number.length() > MAX_NUMBER_LENGTH) {
      throw new ValidationFailedException(field, "must have numbers with at most 1,000 characters");
    }
  }
}
