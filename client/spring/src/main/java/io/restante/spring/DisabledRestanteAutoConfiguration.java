package io.restante.spring;

import io.micrometer.observation.ObservationRegistry;
import io.restante.client.mapper.PayloadMapper;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.topic.OutgoingEvent;
import java.lang.reflect.Type;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Replaces the starter if {@code restante.enabled} is false. Beans that need the template still
 * start, and a send fails instead of being lost.
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "restante.enabled", havingValue = false)
public final class DisabledRestanteAutoConfiguration {
  @Bean
  RestanteTemplate restanteTemplate(Environment environment) {
    Refusing refusing = new Refusing();
    return new RestanteTemplate(
        refusing, refusing, environment, new Traces(ObservationRegistry.NOOP));
  }

  private static final class Refusing implements Sender, PayloadMapper {
    @Override
    public void send(OutgoingMessage message) {
      throw disabled();
    }

    @Override
    public void send(OutgoingEvent event) {
      throw disabled();
    }

    @Override
    public void send(Submission envelope) {
      throw disabled();
    }

    @Override
    public boolean once(String scope, String id) {
      throw disabled();
    }

    @Override
    public String write(Object value) {
      throw disabled();
    }

    @Override
    public Object read(byte[] json, Type type) {
      throw disabled();
    }

    private static IllegalStateException disabled() {
      return new IllegalStateException(
          "Restante is switched off by restante.enabled=false. Remove the property, or mock the template.");
    }
  }
}
