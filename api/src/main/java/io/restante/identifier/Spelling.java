package io.restante.identifier;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the word that a misspelt one stands for. Ignores case, hyphens, underscores and spaces. */
public final class Spelling {
  private static final int MAX_EDITS = 3;

  private Spelling() {}

  /**
   * Returns the known word that was probably meant, or nothing if none is similar.
   *
   * @param word an unknown word of any length
   * @param known the valid words
   */
  public static Optional<String> meant(String word, Collection<String> known) {
    String plain = plain(word);
    int edits = Math.min(MAX_EDITS, (plain.length() + 2) / 3);
    return known.stream()
        .filter(other -> Math.abs(plain(other).length() - plain.length()) <= edits)
        .filter(other -> distance(plain, other) <= edits)
        .min(Comparator.comparingInt(other -> distance(plain, other)));
  }

  /**
   * Returns the Levenshtein distance of two words.
   *
   * @param word a word
   * @param otherWord another word
   */
  public static int distance(String word, String otherWord) {
    String one = plain(word);
    String other = plain(otherWord);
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

  private static String plain(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
  }
}
