/**
 * Kinds layer. The sends and acknowledgements that applications write at their commit, usually
 * without the lock of a queue (ADR 56). Begin to read at {@link
 * io.restante.queue.commit.QueueWriteBuffer}.
 */
package io.restante.queue.commit;
