/**
 * Renews and settles the leases of AMQP links and of the consumers of the resource adapter. A
 * failed settlement is retried.
 */
package io.restante.protocol.lease;
