package io.restante.mailbox.store;

import io.restante.engine.resource.ResourceDirectory;

/**
 * The entry of a mailbox in the {@link ResourceDirectory}.
 *
 * @param encrypted whether new bodies are encrypted
 */
public record MailboxEntry(long id, boolean encrypted) implements ResourceDirectory.Entry {}
