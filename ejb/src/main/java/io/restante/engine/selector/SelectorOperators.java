package io.restante.engine.selector;

import static io.restante.engine.selector.UntypedHeader.asCondition;
import static io.restante.engine.selector.UntypedHeader.asNumber;
import static io.restante.engine.selector.UntypedHeader.asText;
import static io.restante.engine.selector.UntypedHeader.forComparison;

import java.util.function.Predicate;

/**
 * Evaluates the operators of selectors with the three-valued logic of SQL. A number is a {@code
 * Long} or a {@code Double}, and null is unknown. Values of different types are neither equal nor
 * unequal. An {@link UntypedHeader} takes the type that its operator needs.
 */
final class SelectorOperators {
  private SelectorOperators() {}

  static boolean isTrue(Object value) {
    return asCondition(value) instanceof Boolean known && known;
  }

  static Object not(Object value) {
    return asCondition(value) instanceof Boolean known ? (Object) !known : null;
  }

  static Object or(Object left, Object right) {
    if (isTrue(left) || isTrue(right)) {
      return true;
    }
    return asCondition(left) instanceof Boolean && asCondition(right) instanceof Boolean
        ? (Object) false
        : null;
  }

  static Object and(Object left, Object right) {
    return not(or(not(left), not(right)));
  }

  static Object like(Object value, Predicate<String> accepts) {
    return value == null
        ? null
        : (Object) (asText(value) instanceof String text && accepts.test(text));
  }

  /** Unlike {@code LIKE}, {@code IN} is unknown for a value that is no text. */
  static Object in(Object value, Predicate<String> accepts) {
    return asText(value) instanceof String text ? (Object) accepts.test(text) : null;
  }

  static Object between(Object value, Object low, Object high, boolean isNegated) {
    return isNegated
        ? or(compare("<", value, low), compare(">", value, high))
        : and(compare(">=", value, low), compare("<=", value, high));
  }

  static Object compare(String operator, Object left, Object right) {
    return compareTyped(
        operator, forComparison(left, operator, right), forComparison(right, operator, left));
  }

  private static Object compareTyped(String operator, Object left, Object right) {
    if (left == null || right == null) {
      return null;
    }
    if (left instanceof Long one && right instanceof Long other) {
      return holds(operator, one.compareTo(other), 0);
    }
    if (left instanceof Number one && right instanceof Number other) {
      return holds(operator, one.doubleValue(), other.doubleValue());
    }
    boolean areAlike =
        (left instanceof String || left instanceof Boolean) && left.getClass().isInstance(right);
    return areAlike && operator.equals(left.equals(right) ? "=" : "<>");
  }

  /** Calculates as Java does. A whole number that is divided by 0 is unknown. */
  static Object calculate(char operator, Object first, Object second) {
    Object left = asNumber(first);
    Object right = asNumber(second);
    if (left instanceof Long one && right instanceof Long other) {
      return other == 0 && (operator == '/' || operator == '%')
          ? null
          : (Object) ofWhole(operator, one, other);
    }
    return left instanceof Number one && right instanceof Number other
        ? (Object) ofReal(operator, one.doubleValue(), other.doubleValue())
        : null;
  }

  private static boolean holds(String operator, double left, double right) {
    return switch (operator) {
      case "=" -> left == right;
      case "<>" -> left != right;
      case "<" -> left < right;
      case "<=" -> left <= right;
      case ">" -> left > right;
      default -> left >= right;
    };
  }

  private static long ofWhole(char operator, long left, long right) {
    return switch (operator) {
      case '+' -> left + right;
      case '-' -> left - right;
      case '*' -> left * right;
      case '/' -> left / right;
      default -> left % right;
    };
  }

  private static double ofReal(char operator, double left, double right) {
    return switch (operator) {
      case '+' -> left + right;
      case '-' -> left - right;
      case '*' -> left * right;
      case '/' -> left / right;
      default -> left % right;
    };
  }
}
