/**
 * Decides which builds may use the database, and completes a rolling upgrade (ADR 92). Begin to
 * read at {@link io.restante.installation.upgrade.UpgradeService}.
 */
package io.restante.installation.upgrade;
