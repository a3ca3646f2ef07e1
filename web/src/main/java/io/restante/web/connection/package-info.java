/**
 * Protects the request threads from slow clients. A thread gets a request when its body has
 * arrived. It is free again when the response is stored, even if the client reads slowly. Also
 * keeps the timeouts of a listener from closing the connection of a client that only waits. Uses
 * Undertow, and the error package of the api module.
 */
package io.restante.web.connection;
