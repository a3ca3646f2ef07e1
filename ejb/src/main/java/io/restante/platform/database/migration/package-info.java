/**
 * Migrates the schema with Flyway, in a database that other nodes and applications share. Begin to
 * read at {@code SchemaMigration}.
 */
package io.restante.platform.database.migration;
