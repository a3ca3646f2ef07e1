package io.restante.identifier;

import io.restante.error.ValidationFailedException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rules for times: their spellings, and the years 0 to 9999 in milliseconds. */
public final class Times {
  private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999Z");

  /** ISO 8601 and its variants in SQL, Python and Go. A name of the zone may follow the offset. */
  private static final Pattern WITH_OFFSET =
      Pattern.compile(
          "(?i)(\\d{4})-?(\\d\\d)-?(\\d\\d)[T ](\\d\\d):?(\\d\\d)(?::?(\\d\\d)(?:[.,](\\d+))?)? ?"
              + "(?:Z|UTC|GMT|([+-]\\d\\d(?::?\\d\\d){0,2})(?: [A-Z]{3,5})?)(?:\\[[\\w/+-]+])?");

  /** The form of Windows PowerShell and older .NET serializers. Its number is always in UTC. */
  private static final Pattern DOT_NET =
      Pattern.compile("/Date\\((-?\\d{1,15})(?:[+-]\\d{4})?\\)/");

  private static final int NANO_DIGITS = 9;

  private Times() {}

  /**
   * Returns the time that a text spells. A leap second counts as the second before it.
   *
   * @param field the name of the field, for the error
   * @throws ValidationFailedException if the text is not a time with an offset, or if its year is
   *     out of bounds
   */
  public static Instant parse(String field, String text) {
    try {
      Instant time = read(text.strip());
      require(field, time);
      return time;
    } catch (DateTimeException malformed) {
      throw new ValidationFailedException(
          field,
          "must be a time with an offset, such as 2027-03-01T10:00:00Z or 2027-03-01T11:00:00+01:00"
              + (WITH_OFFSET.matcher(text.strip()).matches()
                  ? ". Its date, time or offset does not exist"
                  : ""));
    }
  }

  private static Instant read(String text) {
    Matcher iso = WITH_OFFSET.matcher(text);
    if (iso.matches()) {
      return of(iso);
    }
    Matcher dotNet = DOT_NET.matcher(text);
    if (dotNet.matches()) {
      return Instant.ofEpochMilli(Long.parseLong(dotNet.group(1)));
    }
    return text.contains(" ")
        ? DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from)
        : OffsetDateTime.parse(text).toInstant();
  }

  /** Leaves the checks to the JDK, which also knows 24:00 as the end of a day. */
  private static Instant of(Matcher iso) {
    String second = Objects.requireNonNullElse(iso.group(6), "00");
    String fraction = Objects.requireNonNullElse(iso.group(7), "0");
    Instant local =
        Instant.parse(
            "%s-%s-%sT%s:%s:%s.%sZ"
                .formatted(
                    iso.group(1),
                    iso.group(2),
                    iso.group(3),
                    iso.group(4),
                    iso.group(5),
                    second.equals("60") ? "59" : second,
                    fraction.substring(0, Math.min(fraction.length(), NANO_DIGITS))));
    return iso.group(8) == null
        ? local
        : local.minusSeconds(ZoneOffset.of(iso.group(8)).getTotalSeconds());
  }

  /**
   * Returns the time, cut to milliseconds. Returns null for null.
   *
   * @param field the name of the field, for the error
   * @throws ValidationFailedException if the year is out of bounds
   */
  public static Instant require(String field, Instant time) {
    if (time == null) {
      return null;
    }
    Instant cut = time.truncatedTo(ChronoUnit.MILLIS);
    if (cut.isBefore(FIRST) || cut.isAfter(LAST)) {
      throw new ValidationFailedException(field, "must be in the years 0 to 9999");
    }
    return cut;
  }

  /** Returns the time, or the last one that can be stored if it is later. */
  public static Instant atMostLast(Instant time) {
    return time.isAfter(LAST) ? LAST : time;
  }
}
