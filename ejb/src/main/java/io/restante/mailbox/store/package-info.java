/** The tables of mailboxes, envelopes and tombstones, and the encryption of bodies. */
package io.restante.mailbox.store;
