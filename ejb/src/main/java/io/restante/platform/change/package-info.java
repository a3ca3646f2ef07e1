/**
 * The change log, by which the caches and the waiting consumers of all nodes learn of changed
 * principals and resources (ADR 71). Begin to read at {@code ChangeTracker}.
 */
package io.restante.platform.change;
