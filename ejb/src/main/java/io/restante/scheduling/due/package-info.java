/**
 * The work that schedules and sagas share: it finds the rows that are due, and sends stored items
 * by the commands of mailboxes, topics and queues. It does not know schedules or sagas.
 */
package io.restante.scheduling.due;
