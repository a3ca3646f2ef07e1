/**
 * Implements the links and transactions of AMQP. All code here runs on the serial executor of its
 * connection, so it has no locks.
 */
package io.restante.amqp.link;
