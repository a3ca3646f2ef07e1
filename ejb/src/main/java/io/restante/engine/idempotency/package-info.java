/**
 * Stores the answers to writes, so that a retry with the same Idempotency-Key gets the same one.
 */
package io.restante.engine.idempotency;
