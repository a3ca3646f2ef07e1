package io.restante.engine.idempotency;

/**
 * An answer as it is sent and stored.
 *
 * @param status the HTTP status
 * @param body the JSON, or null if there is none
 */
public record StoredAnswer(int status, byte[] body) {}
