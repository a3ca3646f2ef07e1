package io.restante.ctl.artemis;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The name of an address setting, with the rules of the class {@code Match} of Artemis. A {@code *}
 * is one or more characters within a word. A final {@code #} is any number of further words, so
 * {@code pay#} matches {@code pay.eu}, but not {@code payments}. Artemis uses a regular expression,
 * which could take exponential time.
 *
 * @param words the words before a final {@code #}, each split at its {@code *}
 */
record AddressMatch(String text, List<List<String>> words) {
  /**
   * The order of {@code HierarchicalObjectRepository}: the name itself; then matches with {@code
   * *}, where a late word {@code *} wins, and then the shorter match; then those with {@code #},
   * where the longer match wins.
   */
  static final Comparator<AddressMatch> MOST_SPECIFIC =
      Comparator.comparing(AddressMatch::isOpen)
          .thenComparing(match -> !match.isExact())
          .thenComparing(match -> match.isOpen() ? "" : match.wildcardWords())
          .thenComparingInt(match -> match.isOpen() ? -match.text.length() : match.text.length());

  static AddressMatch of(String text) {
    List<String> words = text.equals("#") ? List.of() : wordsOf(text.replaceFirst("[.]?#$", ""));
    return new AddressMatch(
        text, words.stream().map(word -> List.of(word.split("\\*", -1))).toList());
  }

  static List<String> wordsOf(String address) {
    return List.of(address.split("\\.", -1));
  }

  boolean isExact() {
    return !text.contains("*") && !text.contains("#");
  }

  boolean matches(List<String> address) {
    return (isOpen() ? address.size() >= words.size() : address.size() == words.size())
        && IntStream.range(0, words.size())
            .allMatch(i -> matchesWord(words.get(i), address.get(i)));
  }

  private static boolean matchesWord(List<String> pieces, String word) {
    String last = pieces.get(pieces.size() - 1);
    if (pieces.size() == 1) {
      return word.equals(last);
    }
    int end = pieces.get(0).length();
    for (String piece : pieces.subList(1, pieces.size() - 1)) {
      int start = word.indexOf(piece, end + 1);
      if (start < 0) {
        return false;
      }
      end = start + piece.length();
    }
    return word.startsWith(pieces.get(0))
        && word.endsWith(last)
        && end < word.length() - last.length();
  }

  private boolean isOpen() {
    return text.endsWith("#");
  }

  private String wildcardWords() {
    return wordsOf(text).stream()
        .map(word -> word.equals("*") ? "1" : "0")
        .collect(Collectors.joining());
  }
}
