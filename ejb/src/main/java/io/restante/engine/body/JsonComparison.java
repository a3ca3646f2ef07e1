package io.restante.engine.body;

import java.math.BigDecimal;
import java.util.Arrays;

/**
 * Compares two JSON texts without building their values, which would need 50 times their size. It
 * reads both texts side by side. Only an object whose members are in another order gets an index.
 */
final class JsonComparison {
  private static final int COMPARED = -1;

  private final String firstText;
  private final String secondText;
  private final JsonCursor first;
  private final JsonCursor second;

  JsonComparison(String firstText, String secondText) {
    this.firstText = firstText;
    this.secondText = secondText;
    this.first = new JsonCursor(firstText);
    this.second = new JsonCursor(secondText);
  }

  boolean isEqual() {
    return haveSameValue() && first.peek() == JsonCursor.END && second.peek() == JsonCursor.END;
  }

  /** If the next values are equal, leaves both cursors behind them. */
  private boolean haveSameValue() {
    int kind = first.peek();
    int otherKind = second.peek();
    if (kind != otherKind
        && !(JsonCursor.beginsNumber(kind) && JsonCursor.beginsNumber(otherKind))) {
      return false;
    }
    return switch (kind) {
      case '[' -> haveSameElements();
      case '{' -> haveSameMembers();
      default -> haveSameScalar(kind);
    };
  }

  private boolean haveSameElements() {
    boolean hasMore = first.enter(']');
    boolean isSame = hasMore == second.enter(']');
    while (isSame && hasMore) {
      if (!haveSameValue()) {
        return false;
      }
      hasMore = first.hasNext(']');
      isSame = hasMore == second.hasNext(']');
    }
    return isSame;
  }

  private boolean haveSameMembers() {
    boolean hasMore = first.enter('}');
    boolean isSame = hasMore == second.enter('}');
    while (isSame && hasMore) {
      int start = first.position();
      int otherStart = second.position();
      if (!first.name().equals(second.name())) {
        first.moveTo(start);
        second.moveTo(otherStart);
        return haveSameMembersInAnyOrder();
      }
      if (!haveSameValue()) {
        return false;
      }
      hasMore = first.hasNext('}');
      isSame = hasMore == second.hasNext('}');
    }
    return isSame;
  }

  /** Compares the remaining members of two objects. */
  private boolean haveSameMembersInAnyOrder() {
    NameTable names = new NameTable();
    int[] values = new int[8];
    do {
      if (names.size() == values.length) {
        values = Arrays.copyOf(values, 2 * values.length);
      }
      if (!names.add(second.name())) {
        return false;
      }
      values[names.size() - 1] = second.position();
      second.skipValue();
    } while (second.hasNext('}'));
    int end = second.position();
    int compared = 0;
    do {
      int index = names.indexOf(first.name());
      if (index < 0 || values[index] == COMPARED) {
        return false;
      }
      second.moveTo(values[index]);
      values[index] = COMPARED;
      compared++;
      if (!haveSameValue()) {
        return false;
      }
    } while (first.hasNext('}'));
    second.moveTo(end);
    return compared == names.size();
  }

  private boolean haveSameScalar(int kind) {
    int start = first.skipScalar();
    int otherStart = second.skipScalar();
    int length = first.position() - start;
    int otherLength = second.position() - otherStart;
    if (length == otherLength && firstText.regionMatches(start, secondText, otherStart, length)) {
      return true;
    }
    if (kind == '"') {
      first.moveTo(start);
      second.moveTo(otherStart);
      return first.hasSameString(second);
    }
    return Math.max(length, otherLength) <= JsonText.MAX_NUMBER_LENGTH
        && new BigDecimal(firstText.substring(start, start + length))
                .compareTo(new BigDecimal(secondText.substring(otherStart, second.position())))
            == 0;
  }
}
