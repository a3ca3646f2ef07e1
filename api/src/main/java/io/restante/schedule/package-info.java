/** Schedules, which send at planned times. Begin with {@link io.restante.schedule.Schedules}. */
package io.restante.schedule;
