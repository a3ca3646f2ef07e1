package io.restante.engine.body;

import jakarta.json.JsonException;
import java.util.HexFormat;

/**
 * A position in a JSON text, which reads the text in place. The parsers of the server copy each
 * string into buffers of several times its size, and cannot return to an earlier value. Each method
 * skips white space first, and throws {@link JsonException} if the text is malformed.
 */
final class JsonCursor {
  /** What {@link #peek} returns at the end of the text. */
  static final int END = -1;

  private static final String SHORT_ESCAPES = "\"\\/bfnrt";
  private static final String ESCAPED = "\"\\/\b\f\n\r\t";

  private final String text;
  private int position;
  private boolean isInPair;
  private boolean hasLoneSurrogate;

  JsonCursor(String text) {
    this.text = text;
  }

  int position() {
    return position;
  }

  void moveTo(int earlier) {
    position = earlier;
  }

  /** Returns true if a string that was read has half of a surrogate pair. */
  boolean hasLoneSurrogate() {
    return hasLoneSurrogate;
  }

  /** Returns the first character of the next token. */
  int peek() {
    int next = current();
    while (next == ' ' || next == '\n' || next == '\r' || next == '\t') {
      position++;
      next = current();
    }
    return next;
  }

  /** Reads the bracket that opens an array or an object. Returns false if it has no content. */
  boolean enter(char closing) {
    peek();
    position++;
    peek();
    return !takes(closing);
  }

  /** Reads the comma or the bracket after a value. Returns true after a comma. */
  boolean hasNext(char closing) {
    peek();
    if (takes(',')) {
      return true;
    }
    require(takes(closing));
    return false;
  }

  /** Reads a name and its colon. */
  String name() {
    String name = string();
    peek();
    require(takes(':'));
    return name;
  }

  /** Reads a string. */
  String string() {
    require(peek() == '"');
    int start = position + 1;
    int length = skipString();
    boolean hasEscapes = start + length + 1 < position;
    if (!hasEscapes) {
      return text.substring(start, start + length);
    }
    position = start;
    StringBuilder string = new StringBuilder(length);
    for (int next = nextInString(); next != END; next = nextInString()) {
      string.append((char) next);
    }
    return string.toString();
  }

  /** Reads the string at which each of two cursors is. Returns true if they are equal. */
  boolean hasSameString(JsonCursor other) {
    position++;
    other.position++;
    int next;
    do {
      next = nextInString();
      if (next != other.nextInString()) {
        return false;
      }
    } while (next != END);
    return true;
  }

  /** Passes a string, a number or a literal. Returns where it began. */
  int skipScalar() {
    int first = peek();
    int start = position;
    switch (first) {
      case '"' -> skipString();
      case 't' -> skipLiteral("true");
      case 'f' -> skipLiteral("false");
      case 'n' -> skipLiteral("null");
      default -> skipNumber();
    }
    return start;
  }

  /** Passes a value of any depth. Returns its levels. It checks no commas and no colons. */
  int skipValue() {
    int depth = 0;
    int deepest = 0;
    do {
      switch (peek()) {
        case '[', '{' -> {
          position++;
          deepest = Math.max(deepest, ++depth);
        }
        case ']', '}' -> {
          position++;
          depth--;
        }
        case ',', ':' -> position++;
        default -> skipScalar();
      }
    } while (depth > 0);
    return deepest;
  }

  static boolean beginsNumber(int character) {
    return character == '-' || isDigit(character);
  }

  /** Passes the string at which the cursor is. Returns the number of its characters. */
  int skipString() {
    position++;
    int length = 0;
    while (nextInString() != END) {
      length++;
    }
    return length;
  }

  /** Reads a character of a string. Returns {@link #END} for its closing quote. */
  private int nextInString() {
    int next = current();
    require(next >= ' ');
    position++;
    next = next == '"' ? END : next == '\\' ? escaped() : next;
    hasLoneSurrogate |= isInPair != Character.isLowSurrogate((char) next);
    isInPair = Character.isHighSurrogate((char) next);
    return next;
  }

  /** Reads the rest of an escape, and returns its character. */
  private int escaped() {
    int letter = current();
    position++;
    if (letter != 'u') {
      require(SHORT_ESCAPES.indexOf(letter) >= 0);
      return ESCAPED.charAt(SHORT_ESCAPES.indexOf(letter));
    }
    for (int i = 0; i < 4; i++, position++) {
      require(current() != END && HexFormat.isHexDigit(current()));
    }
    return HexFormat.fromHexDigits(text, position - 4, position);
  }

  private void skipLiteral(String literal) {
    require(text.startsWith(literal, position));
    position += literal.length();
  }

  private void skipNumber() {
    takes('-');
    if (!takes('0')) {
      skipDigits();
    }
    if (takes('.')) {
      skipDigits();
    }
    if (takes('e') || takes('E')) {
      if (!takes('+')) {
        takes('-');
      }
      skipDigits();
    }
  }

  private void skipDigits() {
    require(isDigit(current()));
    while (isDigit(current())) {
      position++;
    }
  }

  private static boolean isDigit(int character) {
    return character >= '0' && character <= '9';
  }

  private int current() {
    return position < text.length() ? text.charAt(position) : END;
  }

  private boolean takes(char wanted) {
    if (current() != wanted) {
      return false;
    }
    position++;
    return true;
  }

  private static void require(boolean isWellFormed) {
    if (!isWellFormed) {
      throw new JsonException("The text is no JSON.");
    }
  }
}
