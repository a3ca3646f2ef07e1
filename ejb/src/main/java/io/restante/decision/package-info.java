/**
 * Edges layer. The protocol by which the commit of an application's datasource decides about its
 * messages (ADR 64). Begin to read at {@link io.restante.decision.InFlightCommit}. {@link
 * io.restante.decision.CommitRecovery} ends the commits that their node has left.
 */
package io.restante.decision;
