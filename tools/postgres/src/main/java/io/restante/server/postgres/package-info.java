/** PostgreSQL as the database of an application, for the tests and the benchmark. */
package io.restante.server.postgres;
