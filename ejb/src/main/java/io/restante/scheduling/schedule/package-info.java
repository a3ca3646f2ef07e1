/**
 * Sends stored items at planned times. {@code Schedule} has the settings, {@code DueOccurrences}
 * decides which instants are sent or skipped, and {@code DueSchedulesCommand} sends them.
 *
 * <p>A transaction locks a mailbox before its schedules, and a topic or queue after them. The
 * message, the history and the next instant are one commit. So a crash leaves an occurrence either
 * sent or still due.
 */
package io.restante.scheduling.schedule;
