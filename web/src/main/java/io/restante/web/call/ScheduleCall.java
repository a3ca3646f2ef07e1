package io.restante.web.call;

import io.restante.schedule.ScheduleAddress;
import jakarta.ws.rs.PathParam;

/** A request for a schedule. */
public class ScheduleCall extends Call {
  @PathParam("schedule")
  private String schedule;

  /** Returns the address, or refuses names that are not valid. */
  public ScheduleAddress address() {
    return new ScheduleAddress(domain(), schedule);
  }
}
