package io.restante.spring;

import io.restante.client.RestanteClient;
import io.restante.client.worker.Worker;
import io.restante.client.worker.WorkerState;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs a worker for each listener. Workers start after all beans exist, and stop before any bean is
 * destroyed.
 */
final class ListenerWorkers implements SmartLifecycle {
  private final ConfigurableApplicationContext context;
  private final RestanteClient client;
  private final JsonMapper json;
  private final Map<String, Worker> workers = new ConcurrentHashMap<>();

  ListenerWorkers(ConfigurableApplicationContext context, RestanteClient client, JsonMapper json) {
    this.context = context;
    this.client = client;
    this.json = json;
  }

  /** Starts no worker unless all listeners are valid. */
  @Override
  public void start() {
    Map<String, Supplier<Worker>> starters = new TreeMap<>();
    context
        .getBean(ListenerBeans.class)
        .find(context.getBeanFactory())
        .forEach(
            (bean, listeners) ->
                listeners.forEach(
                    (method, annotation) ->
                        starters.put(nameOf(bean, method), prepare(bean, method, annotation))));
    starters.forEach((name, starter) -> workers.put(name, starter.get()));
  }

  /**
   * Closes each worker in its own thread, so that none receives while another waits for its
   * handlers.
   */
  @Override
  public void stop() {
    workers.values().stream()
        .map(
            worker ->
                CompletableFuture.runAsync(
                    worker::close, task -> new Thread(task, "restante-close").start()))
        .toList()
        .forEach(CompletableFuture::join);
    workers.clear();
  }

  @Override
  public boolean isRunning() {
    return !workers.isEmpty();
  }

  Map<String, WorkerState> states() {
    Map<String, WorkerState> states = new TreeMap<>();
    workers.forEach((name, worker) -> states.put(name, worker.state()));
    return states;
  }

  private Supplier<Worker> prepare(String bean, Method method, RestanteListener annotation) {
    ListenerMethod listener = new ListenerMethod(context.getBean(bean), method, json);
    return new ListenerDefinition(
            annotation, listener, context.getEnvironment(), context.getBean(Traces.class))
        .prepare(client);
  }

  /** Includes the parameters, because methods can be overloaded. */
  private static String nameOf(String bean, Method method) {
    List<String> parameters =
        Stream.of(method.getParameterTypes()).map(Class::getTypeName).toList();
    return "%s.%s(%s)".formatted(bean, method.getName(), String.join(",", parameters));
  }
}
