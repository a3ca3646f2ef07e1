package io.restante.engine.selector;

import java.util.HashMap;
import java.util.Map;

/**
 * The pattern of a {@code LIKE}. It reads each character of a text once, however many wildcards it
 * has. Bit {@code n} of the state is set if the first {@code n} positions match the text so far. A
 * position is a character or {@code _}.
 */
final class LikePattern {
  /** The memory of a pattern grows with the square of its length. */
  private static final int MAX_LENGTH = 1_024;

  /** The positions that take each character. */
  private final Map<Integer, long[]> ofCharacters = new HashMap<>();

  /** The positions that take any character. */
  private final long[] ofAny;

  /** The states that a {@code %} follows. They stay, whatever the character is. */
  private final long[] lasting;

  private int positions;

  /**
   * Reads a pattern.
   *
   * @param escape the character that makes the next one an ordinary one, or -1
   */
  LikePattern(SelectorToken pattern, int escape) {
    if (pattern.text().length() > MAX_LENGTH) {
      throw pattern.malformed("a pattern must have at most 1,024 characters");
    }
    int words = pattern.text().length() / Long.SIZE + 1;
    ofAny = new long[words];
    lasting = new long[words];
    boolean isEscaped = false;
    for (int character : pattern.text().codePoints().toArray()) {
      if (isEscaped || (character != escape && character != '%' && character != '_')) {
        set(ofCharacters.computeIfAbsent(character, first -> new long[words]), ++positions);
        isEscaped = false;
      } else if (character == escape) {
        isEscaped = true;
      } else if (character == '%') {
        set(lasting, positions);
      } else {
        set(ofAny, ++positions);
      }
    }
    if (isEscaped) {
      throw pattern.malformed("the pattern ends with its escape character");
    }
  }

  boolean matches(String text) {
    long[] state = new long[lasting.length];
    state[0] = 1;
    boolean isOpen = true;
    int index = 0;
    while (isOpen && index < text.length()) {
      int character = text.codePointAt(index);
      index += Character.charCount(character);
      isOpen = step(state, ofCharacters.getOrDefault(character, ofAny));
    }
    return (state[positions / Long.SIZE] & bit(positions)) != 0;
  }

  /** Returns false if no state is left. */
  private boolean step(long[] state, long[] taking) {
    long carry = 0;
    long any = 0;
    for (int i = 0; i < state.length; i++) {
      long before = state[i];
      state[i] = (((before << 1) | carry) & (taking[i] | ofAny[i])) | (before & lasting[i]);
      carry = before >>> (Long.SIZE - 1);
      any |= state[i];
    }
    return any != 0;
  }

  private static void set(long[] bits, int index) {
    bits[index / Long.SIZE] |= bit(index);
  }

  private static long bit(int index) {
    return 1L << (index % Long.SIZE);
  }
}
