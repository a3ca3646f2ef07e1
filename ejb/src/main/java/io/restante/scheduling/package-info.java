/**
 * Sends messages at planned times: the occurrences of schedules and the deadlines of sagas. The
 * package {@code due} has the loop that both use.
 */
package io.restante.scheduling;
