package io.restante.spring;

import io.restante.client.worker.WorkerState;
import java.util.Map;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/** The {@link ListenerHealth} for Spring Boot 3, which has its types in another package. */
record Boot3ListenerHealth(RestanteListeners listeners) implements HealthIndicator {

  @Override
  public Health health() {
    Map<String, WorkerState> states = listeners.states();
    return (RestanteListeners.isFailing(states) ? Health.down() : Health.up())
        .withDetails(states)
        .build();
  }
}
