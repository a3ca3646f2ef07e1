/**
 * Writes the sends and acknowledgements of an application at its commit, usually without the lock
 * of the queue (ADR 56). Begin to read at {@link io.restante.queue.commit.QueueWriteBuffer}.
 */
package io.restante.queue.commit;
