/**
 * Sends, leases and settles the messages of work queues. {@link
 * io.restante.queue.message.QueueMessage} has every transition of a message, {@link
 * io.restante.queue.QueuePolicy} (in api) the limits of a queue, and {@link
 * io.restante.queue.message.QueueCounterRow} its counters.
 *
 * <p>Commands change {@link io.restante.queue.service.LockedQueues}: the queues that a transaction
 * has locked. Every change of a message goes through the {@link
 * io.restante.queue.service.LockedQueue} of its queue.
 */
package io.restante.queue.service;
