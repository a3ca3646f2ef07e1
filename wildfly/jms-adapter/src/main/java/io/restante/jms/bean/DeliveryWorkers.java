package io.restante.jms.bean;

import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkException;
import jakarta.resource.spi.work.WorkManager;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Runs the deliveries of all beans on threads of the server, in the order in which they came. Each
 * may hold a connection to the database, so only a limited number run at a time. The slots of the
 * beans limit those that wait.
 */
public final class DeliveryWorkers {

  private final WorkManager server;
  private final Deque<Task> waiting = new ArrayDeque<>();
  private int running;

  /** A delivery. Exactly one of its methods is called. */
  interface Task {
    void run();

    /** Returns the message, because the server has no thread, or the bean stops. */
    void giveUp();

    Object owner();
  }

  public DeliveryWorkers(WorkManager server) {
    this.server = server;
  }

  /**
   * @param limit how many tasks may run at a time
   */
  void submit(Task task, int limit) {
    synchronized (this) {
      waiting.add(task);
      if (running >= limit) {
        return;
      }
      running++;
    }
    try {
      server.scheduleWork(new Worker());
    } catch (WorkException | RuntimeException rejected) {
      leave();
    }
  }

  /** Adds a task at the end of another one. It needs no new thread, because that one continues. */
  synchronized void follow(Task task) {
    waiting.add(task);
  }

  /** Gives up the tasks of a bean that have not begun. */
  void cancel(Object owner) {
    remove(task -> task.owner().equals(owner)).forEach(Task::giveUp);
  }

  /** Notes a worker that will not continue. If it was the last one, no task may wait. */
  private void leave() {
    List<Task> orphans;
    synchronized (this) {
      orphans = --running == 0 ? remove(task -> true) : List.of();
    }
    orphans.forEach(Task::giveUp);
  }

  private synchronized List<Task> remove(Predicate<Task> which) {
    List<Task> removed = waiting.stream().filter(which).toList();
    waiting.removeIf(which);
    return removed;
  }

  private synchronized Task nextOrEnd() {
    Task next = waiting.poll();
    if (next == null) {
      running--;
    }
    return next;
  }

  private final class Worker implements Work {
    @Override
    public void run() {
      Task task = nextOrEnd();
      try {
        for (; task != null; task = nextOrEnd()) {
          task.run();
          // A bean may have left the flag, which would fail the next delivery.
          var unused = Thread.interrupted();
        }
      } finally {
        if (task != null) {
          leave();
        }
      }
    }

    /** The deactivation of each bean ends its work. */
    @Override
    public void release() {}
  }
}
