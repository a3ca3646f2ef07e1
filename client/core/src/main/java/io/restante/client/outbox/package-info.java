/**
 * Stores messages, events and envelopes in the database of the application, and transfers them to
 * the server later.
 *
 * <pre>
 * commit → PENDING → stored by the server → deleted, or SENT until its ACK envelope arrives
 *                  → refused for good     → REJECTED until retry or delete
 * </pre>
 *
 * <p>The database is authoritative for states, retries and the lease of the sender, and its clock
 * gives all times. No transaction is open during a request. Start reading at {@code Outbox}, then
 * {@code Sender} and {@code Transfer}.
 */
package io.restante.client.outbox;
