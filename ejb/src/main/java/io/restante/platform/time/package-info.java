/**
 * Provides the clock of the application, its comparison with the database for expiry, a ticker for
 * durations, and deadlines.
 */
package io.restante.platform.time;
