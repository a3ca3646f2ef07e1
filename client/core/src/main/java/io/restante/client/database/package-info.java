/** Transactions and migrations in the database of the application. Uses only JDBC. */
package io.restante.client.database;
