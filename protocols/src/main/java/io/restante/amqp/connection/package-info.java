/**
 * Runs the AMQP connections of a node: login, frames and timeouts. Begin to read at {@code
 * AmqpConnection}.
 */
package io.restante.amqp.connection;
