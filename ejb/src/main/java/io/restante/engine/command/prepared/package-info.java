/**
 * Prepares, finishes and aborts the commit of an application. Each kind of resource provides its
 * {@link io.restante.engine.command.prepared.CommitPart}.
 */
package io.restante.engine.command.prepared;
