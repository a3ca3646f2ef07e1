/**
 * Engine layer. The dead letters of a domain, counted by reason. Each kind of resource with dead
 * letters contributes a {@link io.restante.deadletter.DeadLetterSource}.
 */
package io.restante.deadletter;
