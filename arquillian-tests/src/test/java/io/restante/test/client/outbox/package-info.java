/** The outbox of the Java client, on MariaDB, PostgreSQL and SQLite. */
package io.restante.test.client.outbox;
