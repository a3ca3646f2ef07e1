package io.restante.ctl.terminal;

import io.restante.identifier.Spelling;
import java.util.Collection;

/** Prepares texts for people. */
public final class Texts {
  private Texts() {}

  /**
   * Escapes the characters that move the cursor or change the direction of writing. The escapes are
   * those of JSON and YAML, so a quoted string keeps its meaning.
   */
  public static String visible(String text) {
    StringBuilder visible = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            c -> {
              switch (c) {
                case '\n' -> visible.append("\\n");
                case '\r' -> visible.append("\\r");
                case '\t' -> visible.append("\\t");
                default ->
                    visible.append(isHidden(c) ? "\\u%04x".formatted(c) : Character.toString(c));
              }
            });
    return visible.toString();
  }

  /** Returns a sentence with the word that was probably meant, or else with all known words. */
  public static String suggestion(String word, Collection<String> known) {
    return Spelling.meant(word, known)
        .map(other -> "Did you mean " + other + "?")
        .orElseGet(() -> "Use one of these: " + String.join(", ", known) + ".");
  }

  /** Returns a number with its noun: {@code 1 change}, {@code 2 changes}. */
  public static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** The two joiners are parts of ordinary words and emoji. */
  private static boolean isHidden(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          true;
      case Character.FORMAT -> Character.isBmpCodePoint(c) && c != 0x200C && c != 0x200D;
      default -> c == 0xFFFE || c == 0xFFFF;
    };
  }
}
