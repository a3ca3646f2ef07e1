package io.restante.engine.selector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares selectors with a plain evaluation. Each random selector is made together with its value
 * for one random message, so the expected result needs no parser.
 */
class RandomSelectorsTest {
  private static final List<String> NAMES = List.of("a", "b", "c", "d");
  private static final List<String> TEXTS =
      List.of("", "x", "xy", "yxx", "1", "x%", "_", "😀y", "x\ny");
  private static final List<String> PATTERN_PARTS = List.of("%", "_", "x", "y", "!%", "!_", "😀");

  private final Map<String, Object> message = new HashMap<>();
  private Random random;

  /** In this order, AND is the least of two values, and OR is the greatest. */
  private enum Truth {
    FALSE,
    UNKNOWN,
    TRUE;

    static Truth of(boolean known) {
      return known ? TRUE : FALSE;
    }

    Truth not() {
      return this == UNKNOWN ? UNKNOWN : of(this == FALSE);
    }
  }

  private record Condition(String text, Truth truth) {}

  private record Operand(String text, Object value) {}

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("thorough")
  void resultIsThatOfAPlainEvaluation(long seed) {
    random = new Random(seed);
    Set<Truth> seen = EnumSet.noneOf(Truth.class);
    for (int i = 0; i < 10_000; i++) {
      NAMES.forEach(name -> message.put(name, value()));
      Condition condition = condition(3);

      assertThat(List.of(matches(condition.text()), matches("NOT (" + condition.text() + ")")))
          .as("%s for %s", condition.text(), message)
          .containsExactly(condition.truth() == Truth.TRUE, condition.truth() == Truth.FALSE);
      seen.add(condition.truth());
    }
    assertThat(seen).containsExactly(Truth.values());
  }

  private boolean matches(String selector) {
    return Selector.parse(selector).orElseThrow().matches(message::get);
  }

  private Object value() {
    return switch (random.nextInt(5)) {
      case 0 -> null;
      case 1 -> (long) random.nextInt(5) - 2;
      case 2 -> random.nextInt(5) / 2.0;
      case 3 -> random.nextBoolean();
      default -> any(TEXTS);
    };
  }

  private Condition condition(int depth) {
    if (depth == 0 || random.nextInt(4) == 0) {
      return simple();
    }
    Condition left = condition(depth - 1);
    Condition right = condition(depth - 1);
    List<Truth> both = List.of(left.truth(), right.truth());
    return switch (random.nextInt(3)) {
      case 0 -> new Condition("NOT (" + left.text() + ")", left.truth().not());
      case 1 -> new Condition(left.text() + " AND " + right.text(), Collections.min(both));
      default ->
          new Condition("(" + left.text() + " OR " + right.text() + ")", Collections.max(both));
    };
  }

  private Condition simple() {
    Operand field = field();
    String name = field.text();
    Object value = field.value();
    boolean isNegated = random.nextBoolean();
    String not = isNegated ? " NOT" : "";
    UnaryOperator<Truth> signed = truth -> isNegated ? truth.not() : truth;
    return switch (random.nextInt(7)) {
      case 0 -> new Condition(name + " IS" + not + " NULL", signed.apply(Truth.of(value == null)));
      case 1 -> {
        List<String> texts = List.of(any(TEXTS), any(TEXTS));
        yield new Condition(
            name + not + " IN ('" + String.join("', '", texts) + "')",
            signed.apply(
                value instanceof String ? Truth.of(texts.contains(value)) : Truth.UNKNOWN));
      }
      case 2 -> {
        List<String> parts =
            Stream.generate(() -> any(PATTERN_PARTS)).limit(random.nextInt(5)).toList();
        yield new Condition(
            name + not + " LIKE '" + String.join("", parts) + "' ESCAPE '!'",
            signed.apply(like(value, parts)));
      }
      case 3 -> between(field, isNegated);
      case 4 -> {
        String text = any(TEXTS);
        yield compare(field, isNegated ? "<>" : "=", new Operand("'" + text + "'", text));
      }
      case 5 -> compare(field, isNegated ? "<>" : "=", field());
      default -> compare(number(2), any(List.of("=", "<>", "<", "<=", ">", ">=")), number(2));
    };
  }

  private static Truth like(Object value, List<String> parts) {
    StringBuilder regex = new StringBuilder("(?s)");
    for (String part : parts) {
      regex.append(
          switch (part) {
            case "%" -> ".*";
            case "_" -> ".";
            default -> part.replace("!", "");
          });
    }
    return value == null
        ? Truth.UNKNOWN
        : Truth.of(value instanceof String text && text.matches(regex.toString()));
  }

  private Condition between(Operand field, boolean isNegated) {
    Operand low = number(1);
    Operand high = number(1);
    List<Truth> both =
        List.of(
            compare(field, isNegated ? "<" : ">=", low).truth(),
            compare(field, isNegated ? ">" : "<=", high).truth());
    return new Condition(
        "%s%s BETWEEN %s AND %s"
            .formatted(field.text(), isNegated ? " NOT" : "", low.text(), high.text()),
        isNegated ? Collections.max(both) : Collections.min(both));
  }

  private static Condition compare(Operand left, String operator, Operand right) {
    String text = left.text() + " " + operator + " " + right.text();
    if (left.value() == null || right.value() == null) {
      return new Condition(text, Truth.UNKNOWN);
    }
    if (left.value() instanceof Number one && right.value() instanceof Number other) {
      double difference = one.doubleValue() - other.doubleValue();
      String relation = difference < 0 ? "<" : difference > 0 ? ">" : "=";
      return new Condition(text, Truth.of(operator.contains(relation)));
    }
    boolean areComparable =
        left.value().getClass().equals(right.value().getClass())
            && List.of("=", "<>").contains(operator);
    return new Condition(
        text,
        Truth.of(areComparable && left.value().equals(right.value()) == operator.equals("=")));
  }

  private Operand number(int depth) {
    if (depth == 0 || random.nextBoolean()) {
      long literal = random.nextInt(4);
      return random.nextBoolean() ? field() : new Operand(Long.toString(literal), literal);
    }
    Operand left = number(depth - 1);
    Operand right = number(depth - 1);
    String operator = any(List.of("+", "-", "*"));
    Double result = null;
    if (left.value() instanceof Number one && right.value() instanceof Number other) {
      result =
          switch (operator) {
            case "+" -> one.doubleValue() + other.doubleValue();
            case "-" -> one.doubleValue() - other.doubleValue();
            default -> one.doubleValue() * other.doubleValue();
          };
    }
    return new Operand("(" + left.text() + " " + operator + " " + right.text() + ")", result);
  }

  private Operand field() {
    String name = any(NAMES);
    return new Operand(name, message.get(name));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
