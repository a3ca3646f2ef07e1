package io.restante.mailbox;

import java.time.Instant;

/**
 * The settings and counters of a mailbox.
 *
 * @param address the address
 * @param settings the settings
 * @param pendingCount the number of pending envelopes, with expired ones that are not yet removed
 * @param pendingBytes the total size of their bodies
 * @param quarantinedCount the number of envelopes that an administrator has set aside because their
 *     bodies cannot be decrypted
 * @param createdAt the time at which the mailbox was created
 * @param expiredCount the number of envelopes that have expired so far
 * @param receiverSeenAt when a receiver last pulled or finalized, exact to about a minute; null if
 *     none has
 */
public record MailboxState(
    MailboxAddress address,
    MailboxSettings settings,
    long pendingCount,
    long pendingBytes,
    long quarantinedCount,
    Instant createdAt,
    long expiredCount,
    Instant receiverSeenAt) {}
