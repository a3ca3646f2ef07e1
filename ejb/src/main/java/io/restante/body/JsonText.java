package io.restante.body;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.UnicodeText;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;

/** Checks of JSON texts. */
public final class JsonText {
  /** The most levels of arrays and objects in a payload or value. */
  public static final int MAX_DEPTH = 16;

  private JsonText() {}

  /**
   * Requires that a text is one JSON value.
   *
   * @throws ValidationFailedException if it is not, if it has too many levels, or if a string in it
   *     has a lone surrogate
   */
  public static void require(String field, String text) {
    try (JsonParser parser = Json.createParser(new StringReader(text))) {
      int depth = 0;
      while (parser.hasNext()) {
        switch (parser.next()) {
          case KEY_NAME, VALUE_STRING -> UnicodeText.require(field, parser.getString());
          case START_ARRAY, START_OBJECT -> requireDepth(field, ++depth);
          case END_ARRAY, END_OBJECT -> depth--;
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
}
