/**
 * Serves AMQP 1.0. This package has what its parts share. Each part uses only those after it:
 * {@code socket} moves bytes, {@code connection} turns them into frames, and {@code link} follows
 * the rules of links and transactions. Links reach their resources by {@code io.restante.protocol}.
 *
 * <p>The endpoint locks nothing in the database and stores nothing itself. If a node dies, clients
 * send their unanswered messages again, and its leases expire.
 */
package io.restante.amqp;
