package io.restante.ctl.session;

import io.restante.ctl.terminal.Failure;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Quantities;
import io.restante.identifier.Times;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads times and lengths of time as people type them. */
public final class TimeArguments {
  private TimeArguments() {}

  /** Reads an option in seconds, such as {@code 90} or {@code 1m30s}. */
  public static final class Seconds implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      return (text.strip().matches("[+-]?\\d{1,10}")
              ? Optional.of(Long.parseLong(text.strip()))
              : Quantities.seconds(text.strip()))
          .filter(seconds -> Math.abs(seconds) <= Integer.MAX_VALUE)
          .orElseThrow(() -> new TypeConversionException("give seconds, or a length such as 10m"))
          .intValue();
    }
  }

  /** Returns a time, or null for null. A length such as {@code 10m} counts back from now. */
  public static Instant past(String option, String text) {
    return text == null ? null : at(option, text.strip().replaceFirst("^-| ago$", ""), -1);
  }

  /** Returns a time, or null for null. A length such as {@code 10m} counts on from now. */
  public static Instant future(String option, String text) {
    return text == null ? null : at(option, text.strip().replaceFirst("^(\\+|in )", ""), 1);
  }

  private static Instant at(String option, String text, int direction) {
    Optional<Long> length = text.equals("now") ? Optional.of(0L) : Quantities.seconds(text);
    if (length.isPresent()) {
      return Times.require(option, Instant.now().plusSeconds(direction * length.get()));
    }
    try {
      return Times.parse(option, text);
    } catch (ValidationFailedException wrong) {
      throw Failure.invalid(wrong.getMessage() + ". Or give a length: 90s, 10m, 1h30m, 7d.");
    }
  }
}
