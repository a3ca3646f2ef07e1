/**
 * Upgrades a database from format 1 to format 2. No other package knows the tables of format 1.
 *
 * <p>The upgrade has its own SQL, and always produces version 15 of the schema. Of the other code,
 * it uses only {@link io.restante.platform.keys.KeyRing}. So a later change of the schema needs no
 * change here. Start with {@link io.restante.platform.format1.Format1Upgrade}.
 */
package io.restante.platform.format1;
