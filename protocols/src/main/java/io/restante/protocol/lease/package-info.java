/**
 * The leases of a consumer, for AMQP links and for the resource adapter: their renewals, and their
 * settlements, which are repeated after a failure.
 */
package io.restante.protocol.lease;
