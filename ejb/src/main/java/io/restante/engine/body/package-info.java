/**
 * Engine layer. The bodies of messages and events: their format, their encryption, and the memory
 * for pages of them.
 */
package io.restante.engine.body;
