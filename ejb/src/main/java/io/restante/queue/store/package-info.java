/** Reads and writes the tables of queues and messages, and buffers the changes of a transaction. */
package io.restante.queue.store;
