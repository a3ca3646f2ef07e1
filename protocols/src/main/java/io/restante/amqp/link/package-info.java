/**
 * Links and transactions. All code here runs on the strand of its connection, so it has no locks.
 */
package io.restante.amqp.link;
