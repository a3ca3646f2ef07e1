/**
 * The JDBC driver of Restante's datasource. It opens plain connections of MariaDB Connector/J, and
 * adds what a failover needs. ADR 40 has the reasons.
 *
 * <ul>
 *   <li>{@link io.restante.driver.PrimaryDriver} finds the host that takes writes.
 *   <li>{@link io.restante.driver.Watchdog} ends connections that fell silent, on both sides.
 * </ul>
 *
 * <p>The package is a module of WildFly. It uses only the JDK and Connector/J.
 */
package io.restante.driver;
