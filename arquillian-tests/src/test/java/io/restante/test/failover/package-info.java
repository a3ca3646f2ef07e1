/** Databases that fail over, fall silent, or are not the embedded MariaDB. */
package io.restante.test.failover;
