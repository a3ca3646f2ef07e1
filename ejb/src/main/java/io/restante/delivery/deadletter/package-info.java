/**
 * Moves the dead letters of queues and groups to their {@code deadLetterQueue} or {@code
 * expiryQueue} (ADR 65). Begin to read at {@link io.restante.delivery.deadletter.DeadLetterMover}.
 */
package io.restante.delivery.deadletter;
