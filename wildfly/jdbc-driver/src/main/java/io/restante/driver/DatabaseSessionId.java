package io.restante.driver;

/**
 * Identifies a connection in the process list of the database server. Another server, or the same
 * one after a restart, uses the same ids. So the id alone is no identity.
 *
 * @param client the address and port from which the server sees the connection. During a routine of
 *     another definer, the server shows the definer's host instead
 * @param run the server and the time of its start, as {@link #SERVER_RUN_SQL} returns them
 */
record DatabaseSessionId(long id, String client, String run) {
  /** {@code UUID_SHORT} has the server's id and its time of start above 24 bits of a counter. */
  static final String SERVER_RUN_SQL = "CONCAT(@@hostname, ':', @@port, ' ', UUID_SHORT() >> 24)";
}
