package io.restante.schedule;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;

/**
 * The address of a schedule.
 *
 * @param domain the name of the domain
 * @param schedule the name of the schedule in the domain, an identifier of at most 100 characters
 */
public record ScheduleAddress(String domain, String schedule) implements Address {
  /** The name is the first part of the ids of messages. */
  private static final int LONGEST_NAME = 100;

  /**
   * @throws ValidationFailedException if a name is not valid
   */
  public ScheduleAddress {
    Identifiers.require("domain", domain);
    Identifiers.require("schedule", schedule, LONGEST_NAME);
  }

  /** Returns the name of the schedule in grants: {@code schedules/} and its name. */
  @Override
  public String resource() {
    return "schedules/" + schedule;
  }

  /** Returns the address of a schedule in the domain {@code main}. */
  public static ScheduleAddress of(String schedule) {
    return new ScheduleAddress(Identifiers.MAIN_DOMAIN, schedule);
  }
}
