/**
 * Kinds layer. The part of dead-letter routes that needs queues: the targets, the copies of moved
 * messages, and the grants for changes of a queue.
 */
package io.restante.queue.route;
