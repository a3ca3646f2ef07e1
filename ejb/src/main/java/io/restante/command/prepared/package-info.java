/**
 * Engine layer. The commands that prepare, finish and abort the commit of an application. Each kind
 * of resource provides its {@link io.restante.command.prepared.CommitPart}.
 */
package io.restante.command.prepared;
