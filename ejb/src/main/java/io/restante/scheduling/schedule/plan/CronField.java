package io.restante.scheduling.schedule.plan;

import io.restante.error.ValidationFailedException;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A field of a cron expression. Parses numbers, names, lists, ranges and steps. */
enum CronField {
  MINUTE(0, 59, ""),
  HOUR(0, 23, ""),
  DAY_OF_MONTH(1, 31, ""),
  MONTH(1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
  DAY_OF_WEEK(0, 7, "SUN MON TUE WED THU FRI SAT");

  private static final Pattern RANGE =
      Pattern.compile("(?:\\*|(?<first>\\w+)(?:-(?<last>\\w+))?)(?:/(?<step>\\d{1,2}))?");

  private final int min;
  private final int max;
  private final String names;

  CronField(int min, int max, String names) {
    this.min = min;
    this.max = max;
    this.names = names;
  }

  /** Returns the values that a list allows. */
  BitSet parseList(String list) {
    BitSet values = new BitSet();
    for (String item : list.split(",", -1)) {
      Matcher range = RANGE.matcher(item);
      if (!range.matches()) {
        throw mustHave("a list of values, ranges or steps", list);
      }
      int first = range.group("first") == null ? min : parseValue(range.group("first"));
      int last = lastOf(range, first);
      int step = stepOf(range);
      if (last < first) {
        throw mustHave("ascending ranges", item);
      }
      for (int value = first; value <= last; value += step) {
        values.set(value);
      }
    }
    return values;
  }

  /** Returns the value of a number or a name. */
  int parseValue(String text) {
    int value =
        text.matches("\\d{1,2}")
            ? Integer.parseInt(text)
            : min + List.of(names.split(" ")).indexOf(text);
    if (value < min || value > max) {
      throw mustHave("values from " + min + " to " + max + otherForms(), text);
    }
    return value;
  }

  private String otherForms() {
    return switch (this) {
      case MINUTE, HOUR -> "";
      case DAY_OF_MONTH -> " (or, without a list, L, LW, L-1 to L-30 or 1W to 27W)";
      case MONTH -> " or JAN to DEC";
      case DAY_OF_WEEK -> " or SUN to SAT (or, without a list, a form such as MON#1 or 5L)";
    };
  }

  private int lastOf(Matcher range, int first) {
    if (range.group("last") == null) {
      return range.group("first") == null || range.group("step") != null ? max : first;
    }
    int last = parseValue(range.group("last"));
    boolean endsOnSunday = this == DAY_OF_WEEK && first > 0 && last == 0;
    return endsOnSunday ? max : last;
  }

  private int stepOf(Matcher range) {
    if (range.group("step") == null) {
      return 1;
    }
    if (this == DAY_OF_WEEK) {
      throw mustHave("values or ranges without a step", range.group());
    }
    int step = Integer.parseInt(range.group("step"));
    if (step < 1 || step > max) {
      throw mustHave("steps from 1 to " + max, range.group());
    }
    return step;
  }

  private ValidationFailedException mustHave(String rule, String text) {
    String field = name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return new ValidationFailedException(
        "cron", "must have " + rule + " as its " + field + ", not " + text);
  }
}
