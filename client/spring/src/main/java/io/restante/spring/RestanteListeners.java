package io.restante.spring;

import io.restante.client.RestanteClient;
import io.restante.client.worker.WorkerState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.springframework.context.SmartLifecycle;

/**
 * The bean that runs a worker for each listener, and pauses single ones in this application.
 * Workers start after all beans exist, and stop before any bean is destroyed. It is thread-safe.
 */
public final class RestanteListeners implements SmartLifecycle {
  private final ListenerDefinitions definitions;
  private final RestanteClient client;
  private final Declarations declarations;
  private final RestanteAutoConfiguration.ListenerSettings settings;
  private volatile Map<String, ManagedWorker> workers = Map.of();
  private volatile boolean running;

  RestanteListeners(
      ListenerDefinitions definitions,
      RestanteClient client,
      Declarations declarations,
      RestanteAutoConfiguration.ListenerSettings settings) {
    this.definitions = definitions;
    this.client = client;
    this.declarations = declarations;
    this.settings = settings;
  }

  /**
   * Reads the listeners and their placeholders. Starts no worker unless all listeners are valid.
   */
  @Override
  public synchronized void start() {
    if (running) {
      return;
    }
    Map<String, ListenerDefinition> listeners = definitions.read();
    Map<String, ManagedWorker> prepared = new TreeMap<>();
    listeners.forEach(
        (id, listener) ->
            prepared.put(
                id, new ManagedWorker(listener.prepare(client), settings.shutdownTimeout())));
    declarations.createMissing();
    if (settings.createResources()) {
      listeners.values().forEach(listener -> declarations.createMissing(listener.resources()));
    }
    workers = prepared;
    running = true;
    listeners.forEach(
        (id, listener) -> {
          if (settings.autoStartup() && listener.startsByItself()) {
            prepared.get(id).start();
          }
        });
  }

  /** Closes all workers at once, so that none receives while another waits for its handlers. */
  @Override
  public void stop() {
    List<CompletableFuture<Void>> closing;
    synchronized (this) {
      running = false;
      closing = workers.values().stream().map(ManagedWorker::stop).toList();
    }
    closing.forEach(CompletableFuture::join);
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /**
   * Returns the state of each listener by its id. A listener that is paused here, or was not
   * started, is {@code CLOSED}.
   */
  public Map<String, WorkerState> states() {
    Map<String, WorkerState> states = new TreeMap<>();
    workers.forEach((id, worker) -> states.put(id, worker.state()));
    return states;
  }

  /**
   * Lets a listener receive no more messages. Other applications still get them. The future
   * completes when the running calls have ended. A listener that pauses itself must not wait for
   * it.
   *
   * @throws IllegalArgumentException if no listener has the id
   */
  public CompletableFuture<Void> pause(String id) {
    return require(id).stop();
  }

  /**
   * Starts a listener that is paused, or has not started by itself. Does nothing while the
   * application is stopped.
   *
   * @throws IllegalArgumentException if no listener has the id
   */
  public synchronized void resume(String id) {
    ManagedWorker worker = require(id);
    if (running) {
      worker.start();
    }
  }

  static boolean isFailing(Map<String, WorkerState> states) {
    return states.values().stream().anyMatch(state -> state.status() == WorkerState.Status.FAILING);
  }

  private ManagedWorker require(String id) {
    Map<String, ManagedWorker> all = workers;
    if (!all.containsKey(id)) {
      throw new IllegalArgumentException(
          "No listener has the id " + id + ". The ids are " + all.keySet() + ".");
    }
    return all.get(id);
  }
}
