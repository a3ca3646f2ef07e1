/**
 * Encrypted sessions between principals. Begin at {@link
 * io.restante.client.session.SecureMessageClient}.
 *
 * <pre>
 * send → sent_message → Sender → the peer's mailbox → Receiver → received_message → handler
 *             ↑                                                                       ↓
 *          Receiver ← ACK envelope ← server ← finalized_message ← Finalizer ← commit, discard
 * </pre>
 *
 * <p>The store is authoritative. Memory has only delays, and the envelopes whose submit has failed.
 * No transaction is open during a request or a call of the handler. The send lock is taken before
 * the lock of the store.
 */
package io.restante.client.session;
