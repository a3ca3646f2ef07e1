package io.restante.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import io.restante.client.RestanteClient;
import io.restante.client.monitor.ClientListener;
import io.restante.client.monitor.ClientMetrics;
import io.restante.client.outbox.Outbox;
import io.restante.identifier.Identifiers;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates the beans of the starter. An application can define its own {@link RestanteClient} or
 * {@link Outbox}.
 */
@AutoConfiguration(
    afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@EnableConfigurationProperties(RestanteAutoConfiguration.Settings.class)
public final class RestanteAutoConfiguration {
  /**
   * The token is no component: it is read for each request, and {@code toString} must not show it.
   */
  @ConfigurationProperties("restante")
  record Settings(
      @DefaultValue List<String> endpoint,
      @DefaultValue("30s") Duration timeout,
      @DefaultValue(Identifiers.MAIN_DOMAIN) String domain) {}

  @Bean
  @ConditionalOnMissingBean
  RestanteClient restanteClient(
      Settings settings, Environment environment, ObjectProvider<ClientListener> listeners) {
    if (settings.endpoint().isEmpty() || !environment.containsProperty("restante.token")) {
      throw new IllegalStateException(
          "Set restante.endpoint and restante.token, or define a RestanteClient bean.");
    }
    RestanteClient.Builder client =
        RestanteClient.builder()
            .endpoint(settings.endpoint().toArray(String[]::new))
            .token(() -> environment.getRequiredProperty("restante.token"))
            .timeout(settings.timeout());
    listeners.orderedStream().forEach(client::listener);
    return client.build();
  }

  @Bean
  Traces restanteTraces(ObjectProvider<ObservationRegistry> registry) {
    return new Traces(registry.getIfUnique(() -> ObservationRegistry.NOOP));
  }

  /** Is left out if {@link WithOutbox} has a sender. Spring reads nested classes first. */
  @Bean
  @ConditionalOnMissingBean
  Sender restanteDirectSender(RestanteClient client) {
    return new DirectSender(client);
  }

  @Bean
  RestanteTemplate restanteTemplate(
      Sender sender, JsonMapper json, Settings settings, Traces traces) {
    return new RestanteTemplate(sender, json, settings.domain(), traces);
  }

  @Bean
  static ListenerBeans restanteListenerBeans() {
    return new ListenerBeans();
  }

  @Bean
  ListenerWorkers restanteListeners(
      ConfigurableApplicationContext context, RestanteClient client, JsonMapper json) {
    return new ListenerWorkers(context, client, json);
  }

  /**
   * With several data sources and no primary one, the start fails. Sending directly would ignore
   * rollbacks.
   */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(JdbcTemplate.class)
  @ConditionalOnBean(DataSource.class)
  @ConditionalOnBooleanProperty(name = "restante.outbox.enabled", matchIfMissing = true)
  static class WithOutbox {
    /** Is never lazy, because it must send the rows of an earlier run. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    @DependsOnDatabaseInitialization
    Outbox restanteOutbox(RestanteClient client, DataSource database, Environment environment) {
      return client
          .outbox(database)
          .migrate(environment.getProperty("restante.outbox.migrate", Boolean.class, true))
          .start();
    }

    @Bean
    static Transactions restanteTransactions() {
      return new Transactions();
    }

    @Bean
    Sender restanteOutboxSender(Outbox outbox, DataSource database, Transactions transactions) {
      return new OutboxSender(outbox, new JdbcTemplate(database), transactions);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class WithMetrics {
    @Bean
    MeterBinder restanteMetrics(RestanteClient client) {
      return meters -> client.listener().add(new ClientMetrics(meters));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  static class WithHealth {
    @Bean
    @ConditionalOnEnabledHealthIndicator("restante")
    HealthIndicator restanteHealthIndicator(ListenerWorkers workers) {
      return new ListenerHealth(workers);
    }
  }
}
