/**
 * Provides the back-off, the threads and the settlement retries that forwards and pushes share.
 * Both lease messages, send them to a target that may fail, and settle them. Begin to read at
 * {@code BackOff}.
 */
package io.restante.platform.backoff;
