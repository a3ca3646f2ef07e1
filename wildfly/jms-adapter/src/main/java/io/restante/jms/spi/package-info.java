/**
 * What the adapter and the EAR know of each other. Only these types and those of the JDK cross, and
 * a message is its AMQP bytes.
 *
 * <p>A new module needs a restart of the server, and a new EAR does not. So each EAR must work with
 * the module of each release: only add to this package, and give new methods a default.
 */
package io.restante.jms.spi;
