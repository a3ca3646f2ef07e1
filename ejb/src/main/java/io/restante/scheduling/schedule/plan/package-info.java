/**
 * Calculates the occurrences of a plan. Begin to read at {@link Timetable}. This package uses only
 * the API. It reads neither the clock nor the database.
 */
package io.restante.scheduling.schedule.plan;
