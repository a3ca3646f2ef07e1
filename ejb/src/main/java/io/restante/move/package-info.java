/**
 * Edges layer. Moves the dead letters of queues and groups to their {@code deadLetterQueue} or
 * {@code expiryQueue} (ADR 65). Begin to read at {@link io.restante.move.DeadLetterMover}.
 */
package io.restante.move;
