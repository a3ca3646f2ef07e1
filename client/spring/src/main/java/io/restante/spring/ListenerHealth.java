package io.restante.spring;

import io.restante.client.worker.WorkerState;
import java.util.Map;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Is down while the worker of any listener is failing. A paused queue or group is no failure. */
record ListenerHealth(RestanteListeners listeners) implements HealthIndicator {

  @Override
  public Health health() {
    Map<String, WorkerState> states = listeners.states();
    return (RestanteListeners.isFailing(states) ? Health.down() : Health.up())
        .withDetails(states)
        .build();
  }
}
