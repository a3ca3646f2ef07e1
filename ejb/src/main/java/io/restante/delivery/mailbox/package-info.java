/**
 * The forwards of mailboxes: each envelope becomes one message of a queue, in the transaction that
 * finalizes it. The database is authoritative, so any number of nodes can work on one mailbox.
 * Begin to read at {@code MailboxForwarder}.
 */
package io.restante.delivery.mailbox;
