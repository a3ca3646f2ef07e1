/**
 * Stages the messages that applications commit without the lock of their queue. They wait in the
 * intake, which a gate guards (ADR 56). {@link io.restante.queue.intake.IntakeDrainer} moves them
 * into the queue.
 */
package io.restante.queue.intake;
