package io.restante.test.durability;

import java.io.IOException;
import java.sql.SQLException;

/**
 * Clients that work while a test kills the server or its database at an arbitrary moment. Several
 * workloads can share a kill, because each has its own resources and none kills anything itself.
 */
public interface Workload extends AutoCloseable {

  /** Starts the clients, and returns at once. */
  void start() throws IOException;

  /** Waits until the clients are in the middle of new work. The test calls it before each kill. */
  void awaitProgress();

  /** Lets the clients finish, and fails unless the stored data matches their answers. */
  void verify() throws SQLException;

  /** Stops the clients, also after a failure. */
  @Override
  void close();
}
