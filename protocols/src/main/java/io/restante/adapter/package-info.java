/**
 * Sends and receives messages for the resource adapter. It uses the feeds and leases of the AMQP
 * endpoint, so both have the same rules. Begin to read at {@code LocalEngine}.
 *
 * <p>The EAR also runs without the adapter's module. So no bean or listener here has a type of
 * {@code io.restante.jms.spi} in a field or a signature.
 */
package io.restante.adapter;
