/**
 * Transfers: a forward receives the messages of a queue, sends them to a queue of this or another
 * installation, and acknowledges them after the target has stored them. The target recognizes a
 * repeated message by its origin. Begin to read at {@code ForwardBatches}. The package uses queues
 * and the engine.
 */
package io.restante.delivery.transfer;
