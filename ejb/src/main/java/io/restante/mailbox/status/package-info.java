/**
 * Reads what became of an envelope, and the pending envelopes of a domain. It takes no locks, reads
 * no bodies, and checks no grants: its callers in {@code mailbox.service} do that.
 */
package io.restante.mailbox.status;
