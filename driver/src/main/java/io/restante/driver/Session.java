package io.restante.driver;

/**
 * A connection as the server knows it. Another server, or the same one after a restart, uses the
 * same ids. So the address belongs to the identity.
 *
 * @param client the address and port from which the server sees the connection
 */
record Session(long id, String client) {}
