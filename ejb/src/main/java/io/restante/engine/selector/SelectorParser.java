package io.restante.engine.selector;

import io.restante.error.ValidationFailedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Parses one JMS message selector by recursive descent. Each method reads one level of precedence,
 * the lowest first.
 */
final class SelectorParser {
  /** The most parentheses, signs and NOTs around a value. */
  private static final int MAX_DEPTH = 32;

  private static final List<String> COMPARISONS = List.of("=", "<>", "<", "<=", ">", ">=");

  private static final String HYPHEN =
      "a calculation is never equal to a text. A name with a hyphen needs double quotes";

  private final String source;
  private final Deque<SelectorToken> tokens;
  private final Set<String> identifiers = new HashSet<>();
  private int depth;
  private boolean comparesUnlikeTypes;
  private ValidationFailedException wrongQuotes;

  SelectorParser(String selector) {
    this.source = selector;
    this.tokens = new ArrayDeque<>(SelectorToken.all(selector));
  }

  SelectorTerm selector() {
    SelectorTerm all = typed(SelectorTerm.Type.CONDITION, this::or);
    if (next().kind() != SelectorToken.Kind.END) {
      throw next().malformed("an operator or the end is expected");
    }
    return all;
  }

  Set<String> identifiers() {
    return Set.copyOf(identifiers);
  }

  /** Returns true if a condition is compared with a number or a text, as in {@code TRUE = 0}. */
  boolean comparesUnlikeTypes() {
    return comparesUnlikeTypes;
  }

  /** Returns the refusal of a comparison that is well formed, but has missing or wrong quotes. */
  Optional<ValidationFailedException> wrongQuotes() {
    return Optional.ofNullable(wrongQuotes);
  }

  private SelectorTerm or() {
    return chain(SelectorTerm.Type.CONDITION, this::and, "OR");
  }

  private SelectorTerm and() {
    return chain(SelectorTerm.Type.CONDITION, this::not, "AND");
  }

  private SelectorTerm not() {
    return takes("NOT")
        ? nested(() -> typed(SelectorTerm.Type.CONDITION, this::not)).not()
        : predicate();
  }

  private SelectorTerm predicate() {
    SelectorToken first = next();
    SelectorTerm left = sum();
    if (COMPARISONS.stream().anyMatch(next()::is)) {
      String operator = tokens.remove().text();
      return operator.equals("=") || operator.equals("<>")
          ? equality(first, left, operator)
          : require(SelectorTerm.Type.NUMBER, left, first).compared(operator, number());
    }
    if (takes("IS")) {
      boolean isNegated = takes("NOT");
      expect("NULL");
      return left.map(SelectorTerm.Type.CONDITION, value -> (value == null) != isNegated);
    }
    boolean isNegated = takes("NOT");
    if (takes("BETWEEN")) {
      return between(require(SelectorTerm.Type.NUMBER, left, first), isNegated);
    }
    if (next().is("IN") || next().is("LIKE")) {
      boolean isIn = tokens.remove().is("IN");
      Predicate<String> accepts = isIn ? texts()::contains : pattern()::matches;
      SelectorTerm test =
          require(SelectorTerm.Type.TEXT, left, first)
              .map(
                  SelectorTerm.Type.CONDITION,
                  value ->
                      isIn
                          ? SelectorOperators.in(value, accepts)
                          : SelectorOperators.like(value, accepts));
      return isNegated ? test.not() : test;
    }
    if (isNegated) {
      throw next().malformed("BETWEEN, IN or LIKE is expected");
    }
    return left;
  }

  private SelectorTerm equality(SelectorToken first, SelectorTerm left, String operator) {
    SelectorToken second = next();
    SelectorTerm right = sum();
    if (left.type() == SelectorTerm.Type.ANY
        && second.equals(right.token())
        && source.charAt(second.start()) == '"') {
      wrongQuotes =
          second.malformed(
              "a text needs single quotes. If this is the name of a header, put it in parentheses");
    } else if (isArithmetic(left) && right.type() == SelectorTerm.Type.TEXT) {
      wrongQuotes = first.malformed(HYPHEN);
    } else if (isArithmetic(right) && left.type() == SelectorTerm.Type.TEXT) {
      wrongQuotes = second.malformed(HYPHEN);
    }
    List<SelectorTerm.Type> types = List.of(left.type(), right.type());
    comparesUnlikeTypes |=
        left.type() != right.type()
            && types.contains(SelectorTerm.Type.CONDITION)
            && !types.contains(SelectorTerm.Type.ANY);
    return left.compared(operator, right);
  }

  private static boolean isArithmetic(SelectorTerm term) {
    return term.type() == SelectorTerm.Type.NUMBER && term.token() == null;
  }

  private SelectorTerm between(SelectorTerm value, boolean isNegated) {
    SelectorTerm low = number();
    expect("AND");
    SelectorTerm high = number();
    // Reads the value once. Otherwise the work could double with each level.
    return new SelectorTerm(
        SelectorTerm.Type.CONDITION,
        fields ->
            SelectorOperators.between(
                value.valueFor(fields), low.valueFor(fields), high.valueFor(fields), isNegated));
  }

  private Set<String> texts() {
    Set<String> texts = new HashSet<>();
    expect("(");
    do {
      texts.add(text().text());
    } while (takes(","));
    expect(")");
    return texts;
  }

  private LikePattern pattern() {
    SelectorToken pattern = text();
    if (!takes("ESCAPE")) {
      return new LikePattern(pattern, -1);
    }
    SelectorToken escape = text();
    if (escape.text().codePoints().count() != 1) {
      throw escape.malformed("ESCAPE needs one character");
    }
    return new LikePattern(pattern, escape.text().codePointAt(0));
  }

  private SelectorTerm sum() {
    return chain(SelectorTerm.Type.NUMBER, this::product, "+", "-");
  }

  private SelectorTerm product() {
    return chain(SelectorTerm.Type.NUMBER, this::signed, "*", "/", "%");
  }

  private SelectorTerm chain(
      SelectorTerm.Type type, Supplier<SelectorTerm> operand, String... operators) {
    SelectorToken first = next();
    SelectorTerm left = operand.get();
    List<SelectorTerm.Step> steps = new ArrayList<>();
    while (Stream.of(operators).anyMatch(next()::is)) {
      require(type, left, first);
      steps.add(new SelectorTerm.Step(tokens.remove().text(), typed(type, operand)));
    }
    return steps.isEmpty() ? left : left.followedBy(type, steps);
  }

  private SelectorTerm signed() {
    if (!next().is("-") && !next().is("+")) {
      return primary();
    }
    long sign = tokens.remove().is("-") ? -1 : 1;
    // The smallest long has no positive literal.
    return next().kind() == SelectorToken.Kind.NUMBER
        ? literal(SelectorTerm.Type.NUMBER, valueOf(next(), sign < 0 ? "-" : ""))
        : nested(() -> typed(SelectorTerm.Type.NUMBER, this::signed))
            .map(SelectorTerm.Type.NUMBER, value -> SelectorOperators.calculate('*', sign, value));
  }

  private SelectorTerm primary() {
    SelectorToken token = next();
    if (takes("(")) {
      SelectorTerm inner = nested(this::or);
      expect(")");
      return inner;
    }
    if (token.is("TRUE") || token.is("FALSE")) {
      return literal(SelectorTerm.Type.CONDITION, token.is("TRUE"));
    }
    return switch (token.kind()) {
      case TEXT -> literal(SelectorTerm.Type.TEXT, token.text());
      case NUMBER -> literal(SelectorTerm.Type.NUMBER, valueOf(token, ""));
      case IDENTIFIER -> identifier(tokens.remove());
      default ->
          throw token.malformed(
              token.is("NULL") ? "write IS NULL or IS NOT NULL" : "a name or a value is expected");
    };
  }

  private SelectorTerm identifier(SelectorToken name) {
    if (MessageFields.UNSELECTABLE.contains(name.text())) {
      throw name.malformed(name.text() + " cannot be selected");
    }
    identifiers.add(name.text());
    return new SelectorTerm(
        SelectorTerm.Type.ANY, fields -> fields.apply(name.text()), name, Map.of());
  }

  private SelectorTerm literal(SelectorTerm.Type type, Object value) {
    return new SelectorTerm(type, fields -> value, tokens.remove(), Map.of());
  }

  /** Reads a number as Java reads a literal. */
  private static Object valueOf(SelectorToken number, String sign) {
    String text = number.text();
    try {
      if (text.startsWith("0X") || text.matches("[0-9]+L?")) {
        return Long.decode(sign + text.replace("L", ""));
      }
      double value =
          text.endsWith("F") ? Float.parseFloat(sign + text) : Double.parseDouble(sign + text);
      if (Double.isFinite(value)) {
        return value;
      }
    } catch (NumberFormatException invalid) {
      throw number.malformed("the number is too large, or is no number of Java");
    }
    throw number.malformed("the number is too large");
  }

  private SelectorTerm number() {
    return typed(SelectorTerm.Type.NUMBER, this::sum);
  }

  private SelectorTerm typed(SelectorTerm.Type type, Supplier<SelectorTerm> level) {
    SelectorToken first = next();
    return require(type, level.get(), first);
  }

  private static SelectorTerm require(
      SelectorTerm.Type type, SelectorTerm term, SelectorToken first) {
    if (term.type() != type && term.type() != SelectorTerm.Type.ANY) {
      throw first.malformed("a " + type.name().toLowerCase(Locale.ROOT) + " is expected");
    }
    return term;
  }

  private SelectorTerm nested(Supplier<SelectorTerm> level) {
    if (++depth > MAX_DEPTH) {
      throw new ValidationFailedException(
          Selector.FIELD,
          "must have at most " + MAX_DEPTH + " levels of parentheses, signs and NOT");
    }
    SelectorTerm inner = level.get();
    depth--;
    return inner;
  }

  private SelectorToken text() {
    if (next().kind() != SelectorToken.Kind.TEXT) {
      throw next().malformed("a text in single quotes is expected");
    }
    return tokens.remove();
  }

  private void expect(String symbol) {
    if (!takes(symbol)) {
      throw next().malformed(symbol + " is expected");
    }
  }

  private boolean takes(String symbol) {
    boolean isNext = next().is(symbol);
    if (isNext) {
      tokens.remove();
    }
    return isNext;
  }

  private SelectorToken next() {
    return tokens.element();
  }
}
