package io.restante.engine.command;

import java.util.List;

/**
 * Stores writes of a caller's transaction without the locks of their resources. The commit calls
 * the methods in the order of their declaration.
 */
public interface LockBypass {
  /** Writes what must precede the locks. Returns the commands that need their locks after all. */
  List<Command<?>> beforeLocks();

  /** Writes the rest, after all commands. */
  void afterLocks();

  /** Follows the end of the transaction, also on another thread or without the other calls. */
  void afterCompletion(boolean isCommitted);
}
