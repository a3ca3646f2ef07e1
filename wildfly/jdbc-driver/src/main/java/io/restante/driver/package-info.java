/**
 * The JDBC driver of Restante's datasource. It extends the connections of MariaDB Connector/J with
 * what a failover needs, and saves round trips. ADR 40 and ADR 49 have the reasons.
 *
 * <ul>
 *   <li>{@link io.restante.driver.PrimaryDriver} connects to the host that {@link
 *       io.restante.driver.PrimaryLocator} finds.
 *   <li>{@link io.restante.driver.ConnectionWatchdog} ends connections that fell silent, on both
 *       sides.
 *   <li>{@link io.restante.driver.TransactionWatch} notices a transaction that the server has
 *       rolled back (ADR 60).
 *   <li>{@link io.restante.driver.SharedSessionClient} keeps applications and Restante apart in one
 *       session (ADR 61).
 *   <li>{@link io.restante.driver.MarkedCommit} commits beside XA resources (ADR 93).
 *   <li>{@link io.restante.driver.PoolValidator} tells the pool which connections to replace (ADR
 *       62).
 * </ul>
 *
 * <p>The package is a module of WildFly. It uses only the JDK and Connector/J.
 */
package io.restante.driver;
