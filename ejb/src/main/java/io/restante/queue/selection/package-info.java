/**
 * Kinds layer. Receives with a selector, and browsers. Both read the messages of a queue without a
 * lock, and decrypt them on this node (ADR 57). Begin to read at {@code SelectedReceives}.
 */
package io.restante.queue.selection;
