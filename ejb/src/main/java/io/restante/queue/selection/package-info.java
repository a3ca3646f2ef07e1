/**
 * Implements receives with a selector, and queue browsers. Both read the messages of a queue
 * without a lock, and decrypt them on this node (ADR 57). Begin to read at {@code
 * SelectorReceiveService}.
 */
package io.restante.queue.selection;
