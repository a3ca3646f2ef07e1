/** Quarantine, expiry, lists, checks and other work of administrators and timers on mailboxes. */
package io.restante.mailbox.administration;
