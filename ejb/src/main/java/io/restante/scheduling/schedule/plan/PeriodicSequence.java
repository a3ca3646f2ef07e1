package io.restante.scheduling.schedule.plan;

import static java.time.ZoneOffset.UTC;

import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;

/** The times {@code origin + n × period}, for every whole number n. */
record PeriodicSequence(LocalDateTime origin, long period, ChronoUnit unit)
    implements TimeSequence {
  @Override
  public long ceiling(long time) {
    return timeOf(numberOfFloor(time - 1) + 1);
  }

  @Override
  public long floor(long time) {
    return timeOf(numberOfFloor(time));
  }

  @Override
  public long count(long first, long last) {
    return numberOfFloor(last) - numberOfFloor(first - 1);
  }

  private long numberOfFloor(long time) {
    // The quotient can be too low by one: 31 January to 28 February is not a whole month.
    long number = unit.between(origin, LocalDateTime.ofEpochSecond(time, 0, UTC)) / period + 1;
    while (timeOf(number) > time) {
      number--;
    }
    return number;
  }

  private long timeOf(long number) {
    return origin.plus(number * period, unit).toEpochSecond(UTC);
  }
}
