package io.restante.platform.job;

import io.restante.platform.database.TimeIndex;
import jakarta.ejb.ScheduleExpression;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * A periodic task of each node. Beans produce them, and {@link MaintenanceTimers} runs them.
 *
 * <p>The database decides which node does the work. So a task may run late, or on two nodes at the
 * same time.
 *
 * @param name the name that the management console shows
 * @param runsInAPause whether the task also runs if the dispatch state is not RUNNING
 * @param isUrgent whether {@link TimerWatchdog} runs the task while its timer is late. Each task
 *     that runs every second is urgent
 * @param dueRows where {@link DueWorkMonitor} finds the oldest due work, if the task has such rows
 */
public record MaintenanceTask(
    String name,
    ScheduleExpression schedule,
    Consumer<RunBudget> run,
    boolean runsInAPause,
    boolean isUrgent,
    List<DueRows> dueRows) {

  /** Rows that are due when their time in the index is older than {@code maxAge}. */
  public record DueRows(TimeIndex index, Duration maxAge) {}

  /**
   * Returns a task that runs in each minute.
   *
   * @param seconds such as {@code 30}, or {@code 3/10} for every ten seconds from the third on
   */
  public static MaintenanceTask at(String seconds, String name, Runnable run) {
    return hourly("*", seconds, name, run);
  }

  /** Returns a task that goes on while work is left, and its budget allows it. */
  public static MaintenanceTask inBatches(String seconds, String name, Consumer<RunBudget> run) {
    return of("*", seconds, name, run);
  }

  /** Returns a task that deletes old rows in batches, each in its own transaction. */
  public static MaintenanceTask deleting(String seconds, String name, IntUnaryOperator batch) {
    return inBatches(seconds, name, budget -> budget.repeat(batch));
  }

  /** Returns a task that runs in some minutes of each hour. */
  public static MaintenanceTask hourly(String minutes, String seconds, String name, Runnable run) {
    return of(minutes, seconds, name, budget -> run.run());
  }

  private static MaintenanceTask of(
      String minutes, String seconds, String name, Consumer<RunBudget> run) {
    return new MaintenanceTask(
        name,
        new ScheduleExpression().hour("*").minute(minutes).second(seconds),
        run,
        false,
        seconds.equals("*"),
        List.of());
  }

  /** Returns this task for all dispatch states. It must not send, expire or delete stored data. */
  public MaintenanceTask alsoInAPause() {
    return new MaintenanceTask(name, schedule, run, true, isUrgent, dueRows);
  }

  /** Returns this task as one that must not wait for the threads of applications. */
  public MaintenanceTask urgent() {
    return new MaintenanceTask(name, schedule, run, runsInAPause, true, dueRows);
  }

  /** Returns this task with further {@link DueRows}. */
  public MaintenanceTask withDueRows(TimeIndex index, Duration maxAge) {
    List<DueRows> all =
        Stream.concat(dueRows.stream(), Stream.of(new DueRows(index, maxAge))).toList();
    return new MaintenanceTask(name, schedule, run, runsInAPause, isUrgent, all);
  }

  /** Returns the longest time between two runs. */
  Duration interval() {
    return schedule.getMinute().equals("*")
        ? Duration.ofSeconds(step(schedule.getSecond()))
        : Duration.ofMinutes(step(schedule.getMinute()));
  }

  private static int step(String field) {
    int slash = field.indexOf('/');
    if (slash >= 0) {
      return Integer.parseInt(field.substring(slash + 1));
    }
    return field.equals("*") ? 1 : 60;
  }
}
