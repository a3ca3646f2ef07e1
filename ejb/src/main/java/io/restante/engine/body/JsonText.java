package io.restante.engine.body;

import io.restante.content.AmqpForm;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.UnicodeText;
import io.restante.queue.QueuePolicy;
import jakarta.json.JsonException;

/**
 * Validates JSON texts with the limits of the REST API, and compares them. It builds no values, so
 * its memory is only that for the names of the open objects.
 */
public final class JsonText {
  /** The most levels of arrays and objects in a payload or value. */
  public static final int MAX_DEPTH = 64;

  /** The most levels that builds before migration 018 accept. */
  public static final int FORMER_MAX_DEPTH = 16;

  /** The most characters of an array or an object. No queue or topic can allow more. */
  public static final int MAX_LENGTH = QueuePolicy.LARGEST_PAYLOAD_LIMIT;

  /** The most characters of a string: base64 of the largest message, with line breaks. */
  public static final int MAX_STRING_LENGTH = 22 << 20;

  /** The rule that a payload breaks if no target could take it. */
  public static final String LENGTH_RULE =
      "must have at most " + MAX_LENGTH + " bytes, the highest payloadLimitBytes";

  // The limits of the parser of REST requests.
  private static final int MAX_NAME_LENGTH = 50_000;
  static final int MAX_NUMBER_LENGTH = 1_000;

  private JsonText() {}

  /**
   * Requires that a text is one JSON value that REST accepts too. Otherwise a peer would refuse
   * each batch in which it is forwarded.
   *
   * @throws ValidationFailedException if it is not, if it is too long for any target, if it has too
   *     many levels, a repeated or huge name, or a huge number, or if a string in it has a lone
   *     surrogate
   */
  public static void require(String field, String text) {
    if (text.length() > MAX_LENGTH && !isStringWithinLimits(text)) {
      throw new ValidationFailedException(field, LENGTH_RULE);
    }
    requireSyntax(field, new JsonCursor(text));
  }

  /** A string may be base64, or text with escapes. Then it is longer than its stored form. */
  private static boolean isStringWithinLimits(String text) {
    JsonCursor json = new JsonCursor(text);
    try {
      return text.length() <= MessageBody.MAX_PAYLOAD_LENGTH
          && json.peek() == '"'
          && json.skipString() <= MAX_STRING_LENGTH;
    } catch (JsonException malformed) {
      return false;
    }
  }

  /** Requires the content of a session bean's call, which no parser has checked. */
  public static void requirePayload(String payload, AmqpForm amqp) {
    if (amqp != null) {
      throw new ValidationFailedException("amqp", "must be null");
    }
    require("payload", payload);
  }

  /** Returns true if {@link #require} accepts a text, whatever its length is. */
  static boolean isValid(String text) {
    try {
      requireSyntax("payload", new JsonCursor(text));
      return true;
    } catch (ValidationFailedException invalid) {
      return false;
    }
  }

  /** Returns the levels of arrays and objects in a well-formed text. */
  public static int depth(String text) {
    return new JsonCursor(text).skipValue();
  }

  /**
   * Returns true if two well-formed texts are the same value. White space, escapes, the order of
   * members and the spelling of numbers make no difference.
   */
  public static boolean areEqual(String first, String second) {
    try {
      return new JsonComparison(first, second).isEqual();
    } catch (JsonException | NumberFormatException malformedOrHugeNumber) {
      return false;
    }
  }

  private static void requireSyntax(String field, JsonCursor json) {
    try {
      requireValue(field, json, 1);
    } catch (JsonException malformed) {
      throw notJson(field);
    }
    if (json.peek() != JsonCursor.END) {
      throw notJson(field);
    }
    if (json.hasLoneSurrogate()) {
      throw new ValidationFailedException(field, UnicodeText.RULE);
    }
  }

  private static void requireValue(String field, JsonCursor json, int level) {
    int kind = json.peek();
    if (kind != '[' && kind != '{') {
      int start = json.skipScalar();
      if (JsonCursor.beginsNumber(kind) && json.position() - start > MAX_NUMBER_LENGTH) {
        throw new ValidationFailedException(
            field, "must have numbers with at most 1,000 characters");
      }
      return;
    }
    if (level > MAX_DEPTH) {
      throw new ValidationFailedException(field, "must have at most " + MAX_DEPTH + " levels");
    }
    char closing = kind == '[' ? ']' : '}';
    NameTable names = kind == '[' ? null : new NameTable();
    for (boolean hasMore = json.enter(closing); hasMore; hasMore = json.hasNext(closing)) {
      if (names != null) {
        requireName(field, json.name(), names);
      }
      requireValue(field, json, level + 1);
    }
  }

  private static void requireName(String field, String name, NameTable earlier) {
    if (name.length() > MAX_NAME_LENGTH || !earlier.add(name)) {
      throw new ValidationFailedException(
          field, "must have names that are unique in their object, with at most 50,000 characters");
    }
  }

  private static ValidationFailedException notJson(String field) {
    return new ValidationFailedException(field, "must be a JSON value");
  }
}
