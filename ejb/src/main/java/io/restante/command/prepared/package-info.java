/**
 * Engine layer. The commands that prepare, finish and abort the commit of an application. Each kind
 * of resource provides its {@link io.restante.command.prepared.Part}.
 */
package io.restante.command.prepared;
