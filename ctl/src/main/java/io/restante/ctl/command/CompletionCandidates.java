package io.restante.ctl.command;

import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The words that an argument can be, for the help and the completion. */
abstract class CompletionCandidates implements Iterable<String> {
  private final List<String> all;

  CompletionCandidates(List<Kind> kinds, String... more) {
    all = Stream.concat(kinds.stream().map(Kind::word), Stream.of(more)).toList();
  }

  @Override
  public Iterator<String> iterator() {
    return all.iterator();
  }

  /** Returns the word that an argument stands for. It may be a plural, in any case. */
  String of(String argument) {
    String word = Kind.named(argument).map(Kind::word).orElse(argument.toLowerCase(Locale.ROOT));
    return Stream.of(word, word.replaceFirst("s$", ""))
        .filter(all::contains)
        .findFirst()
        .orElseThrow(
            () ->
                Failure.invalid(
                    "This command does not take the kind %s. %s"
                        .formatted(
                            argument,
                            word.matches("devices?")
                                ? "See: restantectl device --help"
                                : Texts.suggestion(argument, all))));
  }
}
