package io.restante.platform.job;

import io.restante.error.ErrorCode;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Notifies the background work of this node that the reason of a refusal may have ended, so that it
 * need not wait for its next attempt.
 */
@ApplicationScoped
public class RetrySignals {
  private final List<Consumer<ErrorCode>> listeners = new CopyOnWriteArrayList<>();

  /** Adds a listener, which must not block. */
  public void listen(Consumer<ErrorCode> listener) {
    listeners.add(listener);
  }

  /** Notifies the listeners. To be called after the commit of the change. */
  public void signal(ErrorCode refusal) {
    listeners.forEach(listener -> listener.accept(refusal));
  }
}
