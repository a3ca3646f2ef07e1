package io.restante.messaging;

import io.restante.client.RestanteClient;
import io.restante.client.monitor.ClientListener;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.eclipse.microprofile.config.Config;

/** Provides the client of the application. An alternative bean can replace it. */
@Dependent
class ClientProducer {
  @Produces
  @Singleton
  RestanteClient client(Config config, Instance<ClientListener> listeners) {
    RestanteClient.Builder client =
        RestanteClient.builder()
            .endpoint(config.getValue("restante.endpoint", String[].class))
            .token(() -> config.getValue("restante.token", String.class));
    config.getOptionalValue("restante.timeout", Duration.class).ifPresent(client::timeout);
    if (!config.getOptionalValue("restante.nack-detail", Boolean.class).orElse(true)) {
      client.nackDetail(failure -> null);
    }
    listeners.forEach(client::listener);
    return client.build();
  }

  void close(@Disposes RestanteClient client) {
    client.close();
  }
}
