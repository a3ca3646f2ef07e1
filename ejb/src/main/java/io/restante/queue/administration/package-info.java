/**
 * Kinds layer. Dead letters, purges, lists, checks and other work of administrators and timers on
 * queues.
 */
package io.restante.queue.administration;
