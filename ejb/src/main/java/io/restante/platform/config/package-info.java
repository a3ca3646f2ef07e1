/**
 * Reads and validates settings. Each feature has a record of its own settings. Settings that may
 * change while the application runs are read by a {@link io.restante.platform.config.LiveConfig}.
 */
package io.restante.platform.config;
