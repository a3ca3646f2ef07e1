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

  private static final Comparator<Setting> MOST_SPECIFIC =
      Comparator.comparing(Setting::pattern, AddressMatch.MOST_SPECIFIC);

  private final Report report;
  private final Expressions values;
  private final List<Setting> all = new ArrayList<>();
  private final Set<String> used = new HashSet<>();

  record Setting(AddressMatch pattern, Element element) {
    String match() {
      return pattern.text();
    }
  }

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

  AddressSettings(Expressions values, Report report) {
    this.report = report;
    this.values = values;
  }

  static boolean hasWildcard(String address) {
    return AddressMatch.wordsOf(address).stream()
        .anyMatch(word -> word.equals("#") || word.equals("*"));
  }

  void add(String match, Element element) {
    if (all.size() == MOST) {
      throw Failure.invalid(element.where() + ": There are more than 10,000 address settings.");
    }
    AddressMatch pattern = AddressMatch.of(match);
    if (match.matches("(?s)[^#]*#.+")) {
      report.problem(
          element.where(),
          "the address setting " + match,
          "It is left out, because Artemis allows # only at the end. Use * for each word.");
    } else if (!pattern.isExact() && match.chars().anyMatch(c -> "\\[(){?+^|".indexOf(c) >= 0)) {
      report.problem(
          element.where(),
          "the address setting " + match,
          "It is left out, because Artemis reads it as a regular expression. Write a setting for each destination.");
    } else {
      all.add(new Setting(pattern, element));
    }
  }

  List<Setting> all() {
    return all;
  }

  /** Returns the settings that have matched no address so far. */
  List<Setting> unused() {
    return all.stream().filter(setting -> !used.contains(setting.match())).toList();
  }

  OfAddress of(String address) {
    List<String> words = AddressMatch.wordsOf(address);
    List<Setting> matching =
        all.stream()
            .filter(setting -> setting.pattern().matches(words))
            .sorted(MOST_SPECIFIC)
            .toList();
    matching.forEach(setting -> used.add(setting.match()));
    return name -> first(name, matching);
  }

  private Optional<Value> first(String name, List<Setting> matching) {
    Value first = null;
    for (Setting setting : matching) {
      if (first != null && MOST_SPECIFIC.compare(first.setting(), setting) != 0) {
        break;
      }
      Optional<String> text = values.of(setting.element(), name);
      if (first == null) {
        first = text.map(found -> new Value(name, found, setting)).orElse(null);
      } else if (text.isPresent() && !text.get().equals(first.text())) {
        report.problem(
            setting.element().where(),
            "%s of %s and %s".formatted(name, first.setting().match(), setting.match()),
            "Both settings are equally specific, so Artemis may take either value. The definitions have the first. Give the destination its own setting.");
      }
    }
    return Optional.ofNullable(first);
  }
}
