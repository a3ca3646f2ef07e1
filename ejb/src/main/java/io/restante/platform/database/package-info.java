/**
 * Provides access to the database: migrations, classification of errors, retries of transactions,
 * statements without entities, and deletion of old rows in batches. Until the application has
 * started, {@link io.restante.platform.database.StartupGate} refuses requests and calls of session
 * beans.
 */
package io.restante.platform.database;
