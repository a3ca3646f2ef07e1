/**
 * Engine layer. What forwards and pushes share. Both lease messages, send them to a target that may
 * fail, and settle them. Begin to read at {@code BackOff}.
 */
package io.restante.platform.backoff;
