/**
 * The AMQP 1.0 endpoint. This package has what its parts share. Each part uses only those after it:
 * {@code socket} moves bytes, {@code connection} turns them into frames, {@code link} follows the
 * rules of links and transactions, and {@code resource} calls the services that REST calls. Links
 * hold their messages by {@code lease}. The engine of the resource adapter, in {@code adapter},
 * uses the last two.
 *
 * <p>The endpoint locks nothing in the database and stores nothing itself. If a node dies, clients
 * send their unanswered messages again, and its leases expire.
 */
package io.restante.amqp;
