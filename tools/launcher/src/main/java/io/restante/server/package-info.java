/**
 * Starts the servers of Restante on a machine that has only a JDK: an embedded MariaDB and one or
 * more WildFly servers. Both are real processes, which can be stopped, killed and started again
 * with the same data. The {@code run} profile, the tests and {@code bin/restante} of the server zip
 * use this package, and it is never deployed. It uses only the JDK, the MariaDB driver and
 * WildFly's launcher.
 */
package io.restante.server;
