package io.restante.body;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.UnicodeText;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** Checks of JSON texts. */
public final class JsonText {
  /** The most levels of arrays and objects in a payload or value. */
  public static final int MAX_DEPTH = 16;

  // The limits of the parser of REST requests.
  private static final int LONGEST_NAME = 50_000;
  private static final int LONGEST_NUMBER = 1_000;

  private JsonText() {}

  /**
   * Requires that a text is one JSON value that REST accepts too. Otherwise a peer would refuse
   * each batch in which it is forwarded.
   *
   * @throws ValidationFailedException if it is not, if it has too many levels, a repeated or huge
   *     name, or a huge number, or if a string in it has a lone surrogate
   */
  public static void require(String field, String text) {
    try (JsonParser parser = Json.createParser(new StringReader(text))) {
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

  public static void requireDepth(String field, int depth) {
    if (depth > MAX_DEPTH) {
      throw new ValidationFailedException(field, "must have at most " + MAX_DEPTH + " levels");
    }
  }

  private static void requireName(String field, String name, Set<String> earlier) {
    UnicodeText.require(field, name);
    if (name.length() > LONGEST_NAME || !earlier.add(name)) {
      throw new ValidationFailedException(
          field, "must have names that are unique in their object, with at most 50,000 characters");
    }
  }

  private static void requireNumber(String field, String number) {
    if (number.length() > LONGEST_NUMBER) {
      throw new ValidationFailedException(field, "must have numbers with at most 1,000 characters");
    }
  }
}
