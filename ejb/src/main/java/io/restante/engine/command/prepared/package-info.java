/**
 * Engine layer. The commands that prepare, finish and abort the commit of an application. Each kind
 * of resource provides its {@link io.restante.engine.command.prepared.CommitPart}.
 */
package io.restante.engine.command.prepared;
