/**
 * Administers and maintains queues: policies, dead letters, purges, lists, consistency checks and
 * timers.
 */
package io.restante.queue.administration;
