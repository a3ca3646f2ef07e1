package io.restante.scheduling.schedule;

import io.restante.schedule.ScheduleDetails;

/** A schedule with its ETag. The tag covers the id, which {@link ScheduleDetails} does not have. */
public record TaggedSchedule(ScheduleDetails details, String etag) {}
