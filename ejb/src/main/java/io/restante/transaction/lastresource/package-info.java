/**
 * Commits the messages of an application atomically with its own datasource, which is the logging
 * last resource: its commit decides about the prepared messages (ADR 64). Begin to read at {@link
 * io.restante.transaction.lastresource.InFlightCommit}. {@link
 * io.restante.transaction.lastresource.CommitRecovery} ends the commits that their node has left.
 */
package io.restante.transaction.lastresource;
