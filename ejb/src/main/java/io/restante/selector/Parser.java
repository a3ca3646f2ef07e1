package io.restante.selector;

import io.restante.error.ValidationFailedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads one selector. Each method reads one level of precedence, the lowest first. */
final class Parser {
  /** The most parentheses, signs and NOTs around a value. */
  private static final int DEEPEST = 32;

  private static final List<String> COMPARISONS = List.of("=", "<>", "<", "<=", ">", ">=");

  private final Deque<Token> tokens;
  private final Set<String> identifiers = new HashSet<>();
  private int depth;
  private boolean comparesUnlikeTypes;

  Parser(String selector) {
    this.tokens = new ArrayDeque<>(Token.all(selector));
  }

  Term selector() {
    Term all = typed(Term.Type.CONDITION, this::or);
    if (next().kind() != Token.Kind.END) {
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

  private Term or() {
    return chain(Term.Type.CONDITION, this::and, "OR");
  }

  private Term and() {
    return chain(Term.Type.CONDITION, this::not, "AND");
  }

  private Term not() {
    return takes("NOT") ? nested(() -> typed(Term.Type.CONDITION, this::not)).not() : predicate();
  }

  private Term predicate() {
    Token first = next();
    Term left = sum();
    if (COMPARISONS.stream().anyMatch(next()::is)) {
      String operator = tokens.remove().text();
      return operator.equals("=") || operator.equals("<>")
          ? equality(left, operator, sum())
          : require(Term.Type.NUMBER, left, first).compared(operator, number());
    }
    if (takes("IS")) {
      boolean isNegated = takes("NOT");
      expect("NULL");
      return left.map(Term.Type.CONDITION, value -> (value == null) != isNegated);
    }
    boolean isNegated = takes("NOT");
    if (takes("BETWEEN")) {
      return between(require(Term.Type.NUMBER, left, first), isNegated);
    }
    if (next().is("IN") || next().is("LIKE")) {
      boolean isIn = tokens.remove().is("IN");
      Predicate<String> accepts = isIn ? texts()::contains : pattern()::matches;
      Term test =
          require(Term.Type.TEXT, left, first)
              .map(
                  Term.Type.CONDITION,
                  value -> isIn ? Values.in(value, accepts) : Values.like(value, accepts));
      return isNegated ? test.not() : test;
    }
    if (isNegated) {
      throw next().malformed("BETWEEN, IN or LIKE is expected");
    }
    return left;
  }

  private Term equality(Term left, String operator, Term right) {
    List<Term.Type> types = List.of(left.type(), right.type());
    comparesUnlikeTypes |=
        left.type() != right.type()
            && types.contains(Term.Type.CONDITION)
            && !types.contains(Term.Type.ANY);
    return left.compared(operator, right);
  }

  private Term between(Term value, boolean isNegated) {
    Term low = number();
    expect("AND");
    Term high = number();
    // Reads the value once. Otherwise the work could double with each level.
    return new Term(
        Term.Type.CONDITION,
        fields ->
            Values.between(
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
    Token pattern = text();
    if (!takes("ESCAPE")) {
      return new LikePattern(pattern, -1);
    }
    Token escape = text();
    if (escape.text().codePoints().count() != 1) {
      throw escape.malformed("ESCAPE needs one character");
    }
    return new LikePattern(pattern, escape.text().codePointAt(0));
  }

  private Term sum() {
    return chain(Term.Type.NUMBER, this::product, "+", "-");
  }

  private Term product() {
    return chain(Term.Type.NUMBER, this::signed, "*", "/", "%");
  }

  private Term chain(Term.Type type, Supplier<Term> operand, String... operators) {
    Token first = next();
    Term left = operand.get();
    List<Term.Step> steps = new ArrayList<>();
    while (Stream.of(operators).anyMatch(next()::is)) {
      require(type, left, first);
      steps.add(new Term.Step(tokens.remove().text(), typed(type, operand)));
    }
    return steps.isEmpty() ? left : left.followedBy(type, steps);
  }

  private Term signed() {
    if (!next().is("-") && !next().is("+")) {
      return primary();
    }
    long sign = tokens.remove().is("-") ? -1 : 1;
    // The smallest long has no positive literal.
    return next().kind() == Token.Kind.NUMBER
        ? literal(Term.Type.NUMBER, valueOf(next(), sign < 0 ? "-" : ""))
        : nested(() -> typed(Term.Type.NUMBER, this::signed))
            .map(Term.Type.NUMBER, value -> Values.calculate('*', sign, value));
  }

  private Term primary() {
    Token token = next();
    if (takes("(")) {
      Term inner = nested(this::or);
      expect(")");
      return inner;
    }
    if (token.is("TRUE") || token.is("FALSE")) {
      return literal(Term.Type.CONDITION, token.is("TRUE"));
    }
    return switch (token.kind()) {
      case TEXT -> literal(Term.Type.TEXT, token.text());
      case NUMBER -> literal(Term.Type.NUMBER, valueOf(token, ""));
      case IDENTIFIER -> identifier(tokens.remove());
      default ->
          throw token.malformed(
              token.is("NULL") ? "write IS NULL or IS NOT NULL" : "a name or a value is expected");
    };
  }

  private Term identifier(Token name) {
    if (MessageFields.UNSELECTABLE.contains(name.text())) {
      throw name.malformed(name.text() + " cannot be selected");
    }
    identifiers.add(name.text());
    return new Term(Term.Type.ANY, fields -> fields.apply(name.text()), name, Map.of());
  }

  private Term literal(Term.Type type, Object value) {
    return new Term(type, fields -> value, tokens.remove(), Map.of());
  }

  /** Reads a number as Java reads a literal. */
  private static Object valueOf(Token number, String sign) {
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

  private Term number() {
    return typed(Term.Type.NUMBER, this::sum);
  }

  private Term typed(Term.Type type, Supplier<Term> level) {
    Token first = next();
    return require(type, level.get(), first);
  }

  private static Term require(Term.Type type, Term term, Token first) {
    if (term.type() != type && term.type() != Term.Type.ANY) {
      throw first.malformed("a " + type.name().toLowerCase(Locale.ROOT) + " is expected");
    }
    return term;
  }

  private Term nested(Supplier<Term> level) {
    if (++depth > DEEPEST) {
      throw new ValidationFailedException(
          Selector.FIELD, "must have at most " + DEEPEST + " levels of parentheses, signs and NOT");
    }
    Term inner = level.get();
    depth--;
    return inner;
  }

  private Token text() {
    if (next().kind() != Token.Kind.TEXT) {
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

  private Token next() {
    return tokens.element();
  }
}
