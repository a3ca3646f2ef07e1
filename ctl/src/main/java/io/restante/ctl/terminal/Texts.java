package io.restante.ctl.terminal;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.IntStream;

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
    String plain = plain(word);
    return known.stream()
        .filter(other -> distance(plain, plain(other)) <= Math.min(3, (plain.length() + 2) / 3))
        .min(Comparator.comparingInt(other -> distance(plain, plain(other))))
        .map(other -> "Did you mean " + other + "?")
        .orElseGet(() -> "Use one of these: " + String.join(", ", known) + ".");
  }

  /** Returns the most similar of some words, however different it is. */
  public static String nearest(String word, Collection<String> known) {
    return Collections.min(
        known, Comparator.comparingInt(other -> distance(plain(word), plain(other))));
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

  private static String plain(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
  }

  /** Returns the Levenshtein distance. */
  private static int distance(String one, String other) {
    int[] row = IntStream.rangeClosed(0, other.length()).toArray();
    for (int i = 0; i < one.length(); i++) {
      int diagonal = row[0];
      row[0] = i + 1;
      for (int j = 0; j < other.length(); j++) {
        int replaced = diagonal + (one.charAt(i) == other.charAt(j) ? 0 : 1);
        diagonal = row[j + 1];
        row[j + 1] = Math.min(replaced, Math.min(row[j], row[j + 1]) + 1);
      }
    }
    return row[other.length()];
  }
}
