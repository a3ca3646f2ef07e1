/** Encodes, encrypts and redacts the bodies of messages and events, and limits their memory. */
package io.restante.engine.body;
