package io.restante.test.start;

import static io.restante.test.harness.Management.operation;

import io.restante.test.harness.Management;
import io.restante.test.harness.TestServer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import org.jboss.dmr.ModelNode;
import org.jboss.dmr.Property;

/** The timers of maintenance tasks, as the management console shows them. */
public final class Timers {
  private static final String[] SERVICE = {
    "deployment", "restante.ear",
    "subdeployment", "restante-ejb.jar",
    "subsystem", "ejb3",
    "singleton-bean", "MaintenanceTimers",
    "service", "timer-service"
  };

  /** The tasks that read the mailboxes, queues, principals or grants of all tests. */
  private static final List<String> SCANS =
      List.of(
          "read the gauges of resources",
          "compare counters with rows",
          "compare the counters of older resources",
          "store samples",
          "delete the samples of deleted resources",
          "examine new grants",
          "erase principals");

  private Timers() {}

  /** Returns the timers of the shared server. */
  static List<ModelNode> ofAllTasks() {
    return all(TestServer.management()).stream().map(Property::getValue).toList();
  }

  /** Runs a task of the shared server now. Returns when it is done. */
  public static void trigger(String task) {
    trigger(TestServer.management(), task);
  }

  /**
   * Runs a task of the shared server for rows whose times a test has moved back. A search begins
   * near the last one, so on a busy machine the task would find them only up to a minute later.
   */
  public static void triggerForBackdatedRows(String task) {
    TestServer.passTime(Duration.ofMinutes(1));
    trigger(task);
  }

  /** Runs a task of another server now. Returns when it is done. */
  public static void trigger(Management management, String task) {
    execute(management, task, "trigger");
  }

  /** Stops the timer of a task, as administrators do in the console. */
  public static void suspend(Management management, String task) {
    execute(management, task, "suspend");
  }

  public static void activate(Management management, String task) {
    execute(management, task, "activate");
  }

  /** Runs a measurement while the timer of a task of the shared server is stopped. */
  public static void without(String task, Runnable measurement) {
    suspend(TestServer.management(), task);
    try {
      measurement.run();
    } finally {
      activate(TestServer.management(), task);
    }
  }

  /** Stops the tasks of the shared server that would add to the rows that a test counts. */
  public static void suspendScans() {
    SCANS.forEach(task -> suspend(TestServer.management(), task));
  }

  public static void activateScans() {
    SCANS.forEach(task -> activate(TestServer.management(), task));
  }

  /** Returns the operation that runs a task. */
  public static ModelNode triggerOf(Management management, String task) {
    return operationOn(management, task, "trigger");
  }

  private static void execute(Management management, String task, String operation) {
    management.execute(operationOn(management, task, operation));
  }

  private static ModelNode operationOn(Management management, String task, String operation) {
    String[] timer = Arrays.copyOf(SERVICE, SERVICE.length + 2);
    timer[SERVICE.length] = "timer";
    timer[SERVICE.length + 1] = find(management, task).getName();
    return operation(operation, timer);
  }

  private static List<Property> all(Management management) {
    ModelNode read = operation("read-resource", SERVICE);
    read.get("recursive").set(true);
    read.get("include-runtime").set(true);
    return management.execute(read).get("timer").asPropertyList();
  }

  private static Property find(Management management, String task) {
    return all(management).stream()
        .filter(timer -> timer.getValue().get("info").asString().equals(task))
        .findFirst()
        .orElseThrow(() -> new NoSuchElementException(task));
  }
}
