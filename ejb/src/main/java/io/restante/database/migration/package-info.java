/**
 * Platform layer. What migrations need because they share their database with other nodes and
 * applications.
 */
package io.restante.database.migration;
