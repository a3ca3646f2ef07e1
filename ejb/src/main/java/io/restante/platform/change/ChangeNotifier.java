package io.restante.platform.change;

import io.restante.platform.database.FailureLog;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Passes changes to the {@link ChangeListener}s of this node. */
@ApplicationScoped
public class ChangeNotifier {
  private final List<ChangeListener> listeners = new CopyOnWriteArrayList<>();

  /** Adds the listener of a component, for as long as the application runs. */
  public void subscribe(ChangeListener listener) {
    listeners.add(listener);
  }

  /** Calls each listener, also if another one fails. */
  public void publish(Consumer<ChangeListener> call) {
    for (ChangeListener listener : listeners) {
      try {
        call.accept(listener);
      } catch (RuntimeException failure) {
        FailureLog.failed("The notification of a change", failure);
      }
    }
  }
}
