/**
 * Mailboxes: settings, submit, pull, finalize, drain, expiry and pruning.
 *
 * <p>Commands change {@link io.restante.mailbox.service.LockedMailboxes}: the mailboxes that a
 * transaction has locked, and the envelopes that its commands need.
 */
package io.restante.mailbox.service;
