package io.restante.client.session.store;

import java.time.Instant;
import java.util.UUID;

/** A decrypted row of a {@link MessageTable}. The peer is the recipient or the sender. */
public record MessageRow(long sequence, String peer, UUID id, Instant storedAt, byte[] plaintext) {}
