package io.restante.client.worker;

import io.restante.client.http.Transport;
import io.restante.client.lifecycle.Started;
import io.restante.client.mapper.PayloadMapper;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.monitor.Listeners;
import io.restante.client.monitor.LogNames;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * The parts of a client that a worker uses. Applications do not need this type.
 *
 * @param transport makes one attempt for each call
 * @param resource the name in logs and for listeners, such as {@code main/queues/orders}
 */
public record WorkerContext(
    Transport transport,
    Listeners listeners,
    Started started,
    String resource,
    PayloadMapper mapper) {
  private static final System.Logger LOG = System.getLogger(Worker.class.getName());

  String threadName(String role) {
    return "restante-" + role + ':' + LogNames.of(resource);
  }

  void handled(HandlerOutcome outcome, long beganNanos) {
    Duration duration = Duration.ofNanos(System.nanoTime() - beganNanos);
    listeners.report(listener -> listener.messageHandled(resource, outcome, duration));
  }

  void handlerFailed(String id, int attempt, Throwable failure) {
    report(
        "A handler of "
            + LogNames.of(resource)
            + " has failed for "
            + id
            + ", in attempt "
            + attempt
            + ".",
        failure);
  }

  /** Reports the failure of a function that describes the failure of a handler. */
  void functionFailed(Throwable failure) {
    report("The nackReason or nackDetail of " + LogNames.of(resource) + " has failed.", failure);
  }

  /** Logs only class and stack trace, because the message of an exception often quotes the body. */
  private void report(String text, Throwable failure) {
    Throwable trace = new Throwable(failure.getClass().getName());
    trace.setStackTrace(failure.getStackTrace());
    LOG.log(Level.WARNING, text, trace);
    listeners.report(listener -> listener.handlerFailed(resource, failure));
  }

  void leaseLost() {
    LOG.log(Level.WARNING, "A lease of {0} is lost. Its message may be delivered again.", resource);
    listeners.report(listener -> listener.leaseLost(resource));
  }
}
