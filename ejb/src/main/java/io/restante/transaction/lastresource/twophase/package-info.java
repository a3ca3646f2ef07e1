/**
 * Makes an application's commit in two phases atomic: if {@code RestanteDS} is beside XA resources,
 * its commit decides for all of them (ADR 93). Begin to read at {@link
 * io.restante.transaction.lastresource.twophase.TwoPhaseCommits}.
 */
package io.restante.transaction.lastresource.twophase;
