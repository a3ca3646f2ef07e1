/**
 * Stores prepared commits, and the room that they reserve (ADR 64). Their commands are in {@code
 * engine.command.prepared}, and the protocol is in {@code transaction.lastresource}.
 */
package io.restante.engine.prepared;
