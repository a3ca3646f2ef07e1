package io.restante.identifier;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.error.ValidationFailedException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;

/**
 * The check that text can be encoded as UTF-8. A Java string can contain half of a surrogate pair,
 * which encoders refuse or replace by a question mark.
 */
public final class UnicodeText {
  /** The rule that text with half of a surrogate pair breaks, for error messages. */
  public static final String RULE = "must be Unicode text without lone surrogates";

  private UnicodeText() {}

  /**
   * Returns the text if it can be encoded.
   *
   * @param field the name of the field, for the error
   * @throws ValidationFailedException if the text contains half of a surrogate pair
   */
  public static String require(String field, String text) {
    if (!isWellFormed(text)) {
      throw new ValidationFailedException(field, RULE);
    }
    return text;
  }

  /** Returns true if the text contains no half of a surrogate pair. */
  public static boolean isWellFormed(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        if (i + 1 == text.length()
            || !Character.isSurrogatePair(text.charAt(i), text.charAt(++i))) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * Returns the longest beginning of a text that fits into a number of UTF-8 bytes. A lone
   * surrogate becomes a question mark.
   */
  public static String cut(String text, int bytes) {
    ByteBuffer kept = ByteBuffer.allocate(bytes);
    CoderResult unused =
        UTF_8
            .newEncoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .encode(CharBuffer.wrap(text), kept, true);
    return new String(kept.array(), 0, kept.position(), UTF_8);
  }
}
