/**
 * Connects dead-letter routes to queues: finds their targets, builds the copies of moved messages,
 * and checks the grants for changes of a queue. The package {@code engine.deadletter} stores the
 * routes, and {@code delivery.deadletter} moves the messages.
 */
package io.restante.queue.deadletter;
