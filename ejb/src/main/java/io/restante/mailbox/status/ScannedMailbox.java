package io.restante.mailbox.status;

import java.time.Instant;

/**
 * A mailbox that a {@link PendingScan} examines.
 *
 * @param first no envelope has a lower sequence. Equals {@code end} if the mailbox is empty
 * @param end the sequence of the next envelope
 * @param seenAt when its receiver was last seen, or null
 */
public record ScannedMailbox(long id, String name, long first, long end, Instant seenAt) {}
