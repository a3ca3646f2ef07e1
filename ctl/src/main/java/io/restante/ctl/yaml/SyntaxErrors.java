package io.restante.ctl.yaml;

import io.restante.ctl.terminal.Failure;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Translates the errors of the parser, whose messages quote the file and use its own terms. */
final class SyntaxErrors {
  private static final Pattern NEEDS_QUOTES = Pattern.compile("(:|-|\\[|,) *[*@%`]");

  /** A comment of JavaScript that is not in quotes, and no part of a URL or a grant. */
  private static final Pattern COMMENT =
      Pattern.compile("^(?:[^\"'#/]++|\"[^\"]*+\")*+(?<![\\p{L}:])/(?:/|\\*\\s)");

  private static final String NO_COMMENT =
      "JSON and YAML have no comments with // or /*. Remove it, or begin it with #.";

  private SyntaxErrors() {}

  static YamlException explain(YamlEngineException error, String text) {
    if (error instanceof ReaderException bad) {
      String before = text.substring(0, Math.max(0, text.indexOf(bad.getCodePoint())));
      return new YamlException(
          (int) (before + '.').lines().count(),
          "The character U+%04X is not allowed. Remove it.".formatted(bad.getCodePoint()));
    }
    if (!(error instanceof MarkedYamlEngineException marked)) {
      return new YamlException(1, "This is not YAML: " + Failure.reason(error));
    }
    int line = marked.getProblemMark().map(SyntaxErrors::line).orElse(1);
    int began = marked.getContextMark().map(SyntaxErrors::line).orElse(line);
    String context = Objects.requireNonNullElse(marked.getContext(), "");
    String written = text.lines().skip(line - 1L).findFirst().orElse("");
    if (marked.getProblem().contains("(TAB)") || written.matches(" *\t.*")) {
      return new YamlException(line, "This line has a tab. Use spaces instead.");
    }
    List<String> upToError = text.lines().limit(line).toList();
    for (int i = 0; i < upToError.size(); i++) {
      if (COMMENT.matcher(upToError.get(i)).find()) {
        return new YamlException(i + 1, NO_COMMENT);
      }
    }
    if (written.startsWith("```")) {
      return new YamlException(line, "This line is a fence of Markdown. Remove it.");
    }
    if (context.contains("simple key")) {
      return new YamlException(began, "A colon and a space must follow the key: name: value.");
    }
    if (context.contains("quoted scalar") && marked.getProblem().contains("unexpected")) {
      return new YamlException(began, "The quote that begins in this line does not end.");
    }
    String advice = "Check the indentation, colons, brackets and quotes";
    if (NEEDS_QUOTES.matcher(written).find()) {
      advice = "If a value begins with *, @ or %, put it in quotes";
    } else if (began != line) {
      advice += " from line " + began + " on";
    }
    return new YamlException(
        line, "This is not YAML: " + marked.getProblem() + ". " + advice + ".");
  }

  private static int line(Mark mark) {
    return mark.getLine() + 1;
  }
}
