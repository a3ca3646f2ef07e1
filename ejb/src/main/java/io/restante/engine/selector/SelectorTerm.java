package io.restante.engine.selector;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A parsed expression of a selector, which can be evaluated for a message.
 *
 * @param value returns the value for the fields of a message. Null is the unknown value of SQL
 * @param token null, unless the term is one identifier or one literal
 * @param requiredTexts the texts that identifiers must be equal to, if the term is to be true
 */
record SelectorTerm(
    Type type,
    Function<Function<String, Object>, Object> value,
    SelectorToken token,
    Map<String, String> requiredTexts) {

  /** The type as far as it is known without a message. */
  enum Type {
    CONDITION,
    NUMBER,
    TEXT,
    ANY
  }

  SelectorTerm(Type type, Function<Function<String, Object>, Object> value) {
    this(type, value, null, Map.of());
  }

  Object valueFor(Function<String, Object> fields) {
    return value.apply(fields);
  }

  /** Returns the term that applies an operator to this one. */
  SelectorTerm map(Type result, UnaryOperator<Object> operator) {
    return new SelectorTerm(result, fields -> operator.apply(valueFor(fields)));
  }

  /** Returns the term that applies an operator to this one and another. */
  SelectorTerm with(SelectorTerm right, Type result, BinaryOperator<Object> operator) {
    return new SelectorTerm(
        result, fields -> operator.apply(valueFor(fields), right.valueFor(fields)));
  }

  SelectorTerm not() {
    return map(Type.CONDITION, SelectorOperators::not);
  }

  /** An operator, and the term to its right. */
  record Step(String operator, SelectorTerm right) {

    Object after(Object left, Function<String, Object> fields) {
      Object other = right.valueFor(fields);
      return switch (operator) {
        case "OR" -> SelectorOperators.or(left, other);
        case "AND" -> SelectorOperators.and(left, other);
        default -> SelectorOperators.calculate(operator.charAt(0), left, other);
      };
    }
  }

  /** Applies operators of one precedence in a loop, so that a long chain needs no deep stack. */
  SelectorTerm followedBy(Type result, List<Step> steps) {
    Map<String, String> required = new HashMap<>();
    if (steps.get(0).operator().equals("AND")) {
      required.putAll(requiredTexts);
      steps.forEach(step -> required.putAll(step.right().requiredTexts()));
    }
    return new SelectorTerm(
        result,
        fields -> {
          Object left = valueFor(fields);
          for (Step step : steps) {
            left = step.after(left, fields);
          }
          return left;
        },
        null,
        required);
  }

  /** Returns a comparison, such as {@code <=}. */
  SelectorTerm compared(String operator, SelectorTerm right) {
    SelectorTerm comparison =
        with(
            right, Type.CONDITION, (one, other) -> SelectorOperators.compare(operator, one, other));
    if (!operator.equals("=")) {
      return comparison;
    }
    return comparison.requiring(type == Type.TEXT ? right.equalTo(this) : equalTo(right));
  }

  private Map<String, String> equalTo(SelectorTerm text) {
    return type == Type.ANY && text.type == Type.TEXT
        ? Map.of(token.text(), text.token.text())
        : Map.of();
  }

  private SelectorTerm requiring(Map<String, String> texts) {
    return new SelectorTerm(type, value, null, texts);
  }
}
