/**
 * Connects Restante to the server and the database: settings, SQL, migrations, encryption keys,
 * HTTP calls, metrics, clocks and timers. Uses no other package of this module.
 */
package io.restante.platform;
