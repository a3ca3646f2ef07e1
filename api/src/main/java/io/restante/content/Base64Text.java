package io.restante.content;

import java.util.Base64;
import java.util.Optional;

/**
 * Reads base64 in the forms that tools write: in the standard or the URL-safe alphabet, with or
 * without padding, and with or without line breaks.
 */
public final class Base64Text {
  private Base64Text() {}

  /** Returns the bytes, or nothing if the text is not base64. */
  public static Optional<byte[]> decode(String text) {
    try {
      return Optional.of(Base64.getDecoder().decode(standard(text)));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Returns base64 in the standard alphabet, with padding and in one line. Text in this form stays
   * as it is. Malformed text stays malformed, such as one that mixes the two alphabets.
   */
  public static String standard(String text) {
    String line = withoutLineBreaks(text);
    if (line.indexOf('+') < 0 && line.indexOf('/') < 0) {
      line = line.replace('-', '+').replace('_', '/');
    }
    int missing = -line.length() & 3;
    return missing == 0 || line.endsWith("=") ? line : line + "=".repeat(missing);
  }

  static String withoutLineBreaks(String text) {
    return text.replace("\n", "").replace("\r", "");
  }
}
