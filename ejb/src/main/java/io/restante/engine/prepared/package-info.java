/**
 * Engine layer. The rows of prepared commits, and the room that they reserve (ADR 64). Their
 * commands are in {@code command.prepared}, and the protocol is in {@code decision}.
 */
package io.restante.engine.prepared;
