/**
 * Edges layer. The protocol by which the commit of an application's datasource decides about its
 * messages (ADR 64). Begin to read at {@link io.restante.transaction.lastresource.InFlightCommit}.
 * {@link io.restante.transaction.lastresource.CommitRecovery} ends the commits that their node has
 * left.
 */
package io.restante.transaction.lastresource;
