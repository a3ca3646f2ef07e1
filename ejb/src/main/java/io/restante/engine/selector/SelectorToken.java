package io.restante.engine.selector;

import io.restante.error.ValidationFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A word, a literal or an operator of a selector.
 *
 * @param text without quotes. A keyword is in upper case
 * @param start the index of its first character
 */
record SelectorToken(Kind kind, String text, int start) {
  private static final Set<String> KEYWORDS =
      Set.of("NULL", "TRUE", "FALSE", "NOT", "AND", "OR", "BETWEEN", "LIKE", "IN", "IS", "ESCAPE");

  /** The quantifiers are possessive, so the time is linear. */
  private static final Pattern FORM =
      Pattern.compile(
          "(?<text>'[^']*+(?:''[^']*+)*+')"
              + "|(?<quoted>\"[^\"]*+(?:\"\"[^\"]*+)*+\")"
              + "|(?<number>0[xX]\\p{XDigit}++[lL]?"
              + "|(?:[0-9]++(?:\\.[0-9]*+)?|\\.[0-9]++)(?:[eE][+-]?[0-9]++)?[lLfFdD]?)"
              + "|(?<word>\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*+)"
              + "|<>|<=|>=|[-+*/%=<>(),]");

  /** The kinds of tokens. A symbol is a keyword or an operator. */
  enum Kind {
    TEXT,
    NUMBER,
    IDENTIFIER,
    SYMBOL,
    END
  }

  /** Returns the tokens of a selector. The last one is its end. */
  static List<SelectorToken> all(String selector) {
    List<SelectorToken> tokens = new ArrayList<>();
    Matcher next = FORM.matcher(selector);
    int index = 0;
    while (index < selector.length()) {
      if (Character.isWhitespace(selector.charAt(index))) {
        index++;
      } else if (next.region(index, selector.length()).lookingAt()) {
        tokens.add(of(next));
        index = next.end();
      } else {
        throw malformed(index, advice(selector.charAt(index)));
      }
    }
    tokens.add(new SelectorToken(Kind.END, "", index));
    return tokens;
  }

  boolean is(String symbol) {
    return kind == Kind.SYMBOL && text.equals(symbol);
  }

  /** Returns the refusal of a selector that is wrong at this token. */
  ValidationFailedException malformed(String fault) {
    return malformed(start, fault);
  }

  /** The refusal does not quote the selector, because it may have values of headers. */
  private static ValidationFailedException malformed(int index, String fault) {
    return new ValidationFailedException(
        Selector.FIELD, "is malformed at character %d: %s".formatted(index + 1, fault));
  }

  private static String advice(char unexpected) {
    return switch (unexpected) {
      case '\'', '"' -> "the closing quote is missing";
      case '!' -> "write <> or NOT";
      case '&', '|' -> "write AND or OR";
      default -> "a name with this character must be in double quotes, and a text in single ones";
    };
  }

  private static SelectorToken of(Matcher found) {
    String text = found.group();
    if (found.group("text") != null || found.group("quoted") != null) {
      String quote = text.substring(0, 1);
      return new SelectorToken(
          quote.equals("'") ? Kind.TEXT : Kind.IDENTIFIER,
          text.substring(1, text.length() - 1).replace(quote + quote, quote),
          found.start());
    }
    String upper = text.toUpperCase(Locale.ROOT);
    if (found.group("word") != null && !KEYWORDS.contains(upper)) {
      return new SelectorToken(Kind.IDENTIFIER, text, found.start());
    }
    return new SelectorToken(
        found.group("number") == null ? Kind.SYMBOL : Kind.NUMBER, upper, found.start());
  }
}
