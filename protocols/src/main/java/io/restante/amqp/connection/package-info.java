/**
 * The connections of a node: login, frames and time limits. Begin to read at {@code
 * AmqpConnection}.
 */
package io.restante.amqp.connection;
