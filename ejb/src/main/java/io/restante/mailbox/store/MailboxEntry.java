package io.restante.mailbox.store;

import io.restante.engine.resource.ResourceDirectory;

/**
 * The entry of a mailbox in the {@link ResourceDirectory}.
 *
 * @param encrypted whether new bodies are encrypted
 * @param releases how many envelopes were released from quarantine so far
 */
public record MailboxEntry(long id, boolean encrypted, long releases)
    implements ResourceDirectory.Entry {}
