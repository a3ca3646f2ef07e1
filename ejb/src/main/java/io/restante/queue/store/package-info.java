/** Kinds layer. The tables of messages, and the changes that a transaction writes to them. */
package io.restante.queue.store;
