package io.restante.test.transfer.peer;

import java.sql.SQLException;

/** A point at which a transfer waits until the test has killed a process. */
interface Gate {
  /** Returns true if the transfer has reached the point. */
  boolean isReached() throws SQLException;

  /** Lets the transfer continue. The databases must be running. */
  default void open() throws SQLException {}
}
