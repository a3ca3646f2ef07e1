package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Failure;
import io.restante.identifier.Identifiers;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The address settings of Artemis. An address takes each value from the most specific setting that
 * matches it and has this value.
 */
final class AddressSettings {
  private static final int MOST = 10_000;

  /**
   * Artemis prefers names, then patterns whose {@code *} comes late, then long patterns with {@code
   * #}.
   */
  private static final Comparator<Setting> MOST_SPECIFIC =
      Comparator.comparing((Setting setting) -> setting.match().contains("#"))
          .thenComparing(setting -> setting.match().contains("#") ? -setting.match().length() : 0)
          .thenComparing(setting -> setting.match().replaceAll("[^.*]+", "0").replace('*', '1'));

  private final Expressions values;
  private final List<Setting> all = new ArrayList<>();
  private final Set<String> used = new HashSet<>();

  record Setting(String match, List<String> words, Element element) {}

  /** A value, and the setting that has it. */
  record Value(String name, String text, Setting setting) {
    String where() {
      return setting.element().where();
    }

    String subject() {
      return name + "=" + text;
    }

    long number() {
      if (!text.matches("[-+]?[0-9]{1,19}") || new BigInteger(text).bitLength() >= Long.SIZE) {
        throw wrong("a whole number");
      }
      return Long.parseLong(text);
    }

    double factor() {
      if (!text.matches("[0-9]{0,9}[.]?[0-9]{1,20}") || Double.parseDouble(text) == 0) {
        throw wrong("a number above 0, such as 1.5");
      }
      return Double.parseDouble(text);
    }

    String oneOf(String... words) {
      return Stream.of(words)
          .filter(text::equalsIgnoreCase)
          .findAny()
          .orElseThrow(() -> wrong("one of " + String.join(", ", words)));
    }

    boolean flag() {
      return oneOf("true", "false").equals("true");
    }

    private Failure wrong(String rule) {
      return Failure.invalid(
          "%s: %s is %s, but must be %s.".formatted(where(), name, Identifiers.quote(text), rule));
    }
  }

  /** The settings of one address. */
  interface OfAddress {
    Optional<Value> get(String name);
  }

  AddressSettings(Expressions values) {
    this.values = values;
  }

  static boolean hasWildcard(String address) {
    return wordsOf(address).stream().anyMatch(word -> word.equals("#") || word.equals("*"));
  }

  void add(String match, Element element) {
    if (all.size() == MOST) {
      throw Failure.invalid(element.where() + ": There are more than 10,000 address settings.");
    }
    all.add(new Setting(match, wordsOf(match), element));
  }

  List<Setting> all() {
    return all;
  }

  /** Returns the settings that have matched no address so far. */
  List<Setting> unused() {
    return all.stream().filter(setting -> !used.contains(setting.match())).toList();
  }

  OfAddress of(String address) {
    List<String> words = wordsOf(address);
    List<Setting> matching =
        all.stream()
            .filter(setting -> matches(setting.words(), words))
            .sorted(MOST_SPECIFIC)
            .toList();
    matching.forEach(setting -> used.add(setting.match()));
    return name ->
        matching.stream()
            .flatMap(
                setting ->
                    values
                        .of(setting.element(), name)
                        .map(text -> new Value(name, text, setting))
                        .stream())
            .findFirst();
  }

  /**
   * {@code *} is one word, and {@code #} any number of words. A regular expression could take
   * exponential time.
   */
  private static boolean matches(List<String> pattern, List<String> words) {
    int at = 0;
    int lastAny = -1;
    int taken = 0;
    int word = 0;
    while (word < words.size()) {
      String wanted = at < pattern.size() ? pattern.get(at) : null;
      if ("#".equals(wanted)) {
        lastAny = at++;
        taken = word;
      } else if ("*".equals(wanted) || words.get(word).equals(wanted)) {
        at++;
        word++;
      } else if (lastAny >= 0) {
        at = lastAny + 1;
        word = ++taken;
      } else {
        return false;
      }
    }
    return pattern.subList(at, pattern.size()).stream().allMatch("#"::equals);
  }

  private static List<String> wordsOf(String address) {
    return List.of(address.split("[.]", -1));
  }
}
