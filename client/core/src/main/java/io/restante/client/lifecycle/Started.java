package io.restante.client.lifecycle;

import java.util.ArrayDeque;
import java.util.Deque;

/** The workers, readers and outboxes of a client that are running. */
public final class Started {
  private static final System.Logger LOG = System.getLogger(Started.class.getName());

  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private boolean closed;

  /** Adds work before its threads start. */
  public synchronized void add(AutoCloseable work) {
    if (closed) {
      throw new IllegalStateException("The Restante client is closed.");
    }
    running.push(work);
  }

  /** Removes work that the application has closed. */
  public synchronized void remove(AutoCloseable work) {
    running.remove(work);
  }

  /** Closes all work, the newest first, because a worker may use an older outbox. */
  public void closeAll() {
    for (AutoCloseable work = takeNewest(); work != null; work = takeNewest()) {
      try {
        work.close();
      } catch (Exception failure) {
        LOG.log(
            System.Logger.Level.WARNING,
            "A part of the Restante client could not be closed.",
            failure);
      }
    }
  }

  private synchronized AutoCloseable takeNewest() {
    closed = true;
    return running.poll();
  }
}
