/**
 * Kinds layer. The intake of queues: the messages that applications have committed without the lock
 * of a queue, and the gates that guard them (ADR 56). {@link
 * io.restante.queue.intake.IntakeDrainer} takes them in.
 */
package io.restante.queue.intake;
