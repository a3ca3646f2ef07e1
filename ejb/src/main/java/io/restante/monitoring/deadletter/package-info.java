/**
 * Counts the dead letters of a domain by reason. Each kind of resource with dead letters
 * contributes a {@link io.restante.monitoring.deadletter.DeadLetterSource}.
 */
package io.restante.monitoring.deadletter;
