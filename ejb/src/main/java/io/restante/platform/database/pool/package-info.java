/**
 * Chooses between the two connection pools: that of applications, and that of Restante's own work.
 */
package io.restante.platform.database.pool;
