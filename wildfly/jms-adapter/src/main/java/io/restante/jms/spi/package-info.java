/**
 * What the adapter and the EAR know of each other. Only these types and those of the JDK cross, and
 * a message is its AMQP bytes.
 *
 * <p>After a downgrade, the EAR of the last release runs on this module. So keep what that EAR
 * calls, and give a method that it lacks a default.
 */
package io.restante.jms.spi;
