package io.restante.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import io.restante.client.RestanteClient;
import io.restante.client.mapper.PayloadMapper;
import io.restante.client.monitor.ClientListener;
import io.restante.client.monitor.ClientMetrics;
import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxBuilder;
import io.restante.identifier.Identifiers;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Creates the beans of the starter. An application can define its own {@link RestanteClient},
 * {@link Outbox} or {@link PayloadMapper}.
 */
@AutoConfiguration(
    afterName = {
      "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
      "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration"
    })
@ConditionalOnBooleanProperty(name = "restante.enabled", matchIfMissing = true)
@EnableConfigurationProperties({
  RestanteAutoConfiguration.Settings.class,
  RestanteAutoConfiguration.ListenerSettings.class
})
public final class RestanteAutoConfiguration {
  private static final String DECLARATIONS = "restanteDeclarations";

  /**
   * The token is no component: it is read for each request, and {@code toString} must not show it.
   */
  @ConfigurationProperties("restante")
  record Settings(
      @DefaultValue List<String> endpoint,
      @DefaultValue("30s") Duration timeout,
      @DefaultValue("true") boolean createResources) {}

  @ConfigurationProperties("restante.listener")
  record ListenerSettings(
      @DefaultValue("true") boolean autoStartup,
      @DefaultValue("30s") Duration shutdownTimeout,
      @DefaultValue("false") boolean createResources) {}

  @Bean
  @ConditionalOnMissingBean
  PayloadMapper restantePayloadMapper(BeanFactory beans) {
    return Mappers.of(beans);
  }

  @Bean
  @ConditionalOnMissingBean
  RestanteClient restanteClient(
      Settings settings,
      Environment environment,
      PayloadMapper mapper,
      ObjectProvider<ClientListener> listeners) {
    if (settings.endpoint().isEmpty() || !environment.containsProperty("restante.token")) {
      throw new IllegalStateException(
          "Set restante.endpoint and restante.token, or define a RestanteClient bean.");
    }
    RestanteClient.Builder client =
        RestanteClient.builder()
            .endpoint(settings.endpoint().toArray(String[]::new))
            .token(() -> environment.getRequiredProperty("restante.token"))
            .timeout(settings.timeout())
            .mapper(mapper);
    if (omitsNackDetail(environment)) {
      client.nackDetail(failure -> null);
    }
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

  /** The template and the outbox depend on it, so that no item is sent before its target exists. */
  @Bean(DECLARATIONS)
  Declarations restanteDeclarations(
      RestanteClient client,
      Settings settings,
      Environment environment,
      ObjectProvider<RestanteResource> resources) {
    Declarations declarations =
        new Declarations(
            client,
            settings.createResources() ? resources.stream().toList() : List.of(),
            domain(environment));
    declarations.createMissing();
    return declarations;
  }

  @Bean
  @DependsOn(DECLARATIONS)
  RestanteTemplate restanteTemplate(
      Sender sender, PayloadMapper mapper, Environment environment, Traces traces) {
    return new RestanteTemplate(sender, mapper, environment, traces);
  }

  @Bean
  static ListenerBeans restanteListenerBeans() {
    return new ListenerBeans();
  }

  @Bean
  RestanteListeners restanteListeners(
      ConfigurableApplicationContext context,
      RestanteClient client,
      PayloadMapper mapper,
      Declarations declarations,
      ListenerSettings settings) {
    return new RestanteListeners(
        new ListenerDefinitions(context, mapper), client, declarations, settings);
  }

  static boolean omitsNackDetail(Environment environment) {
    return !environment.getProperty("restante.nack-detail", Boolean.class, true);
  }

  /** Reads the property for each use, because each test has its own domain. */
  static Supplier<String> domain(Environment environment) {
    return () -> environment.getProperty("restante.domain", Identifiers.MAIN_DOMAIN);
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
    @DependsOn(DECLARATIONS)
    @DependsOnDatabaseInitialization
    Outbox restanteOutbox(
        RestanteClient client,
        DataSource database,
        Environment environment,
        ListableBeanFactory beans) {
      OutboxBuilder outbox = client.outbox(database).application(application(environment, beans));
      boolean migrate = environment.getProperty("restante.outbox.migrate", Boolean.class, true);
      try {
        return outbox.migrate(migrate).start();
      } catch (IllegalArgumentException unsupported) {
        // Without the cause, because Spring Boot and IDEs show the last one.
        throw new IllegalStateException(
            "The outbox cannot use the DataSource: "
                + unsupported.getMessage()
                + " Or set restante.outbox.enabled=false. Then a rollback does not undo a send.");
      }
    }

    /** Returns a name that all processes of the application have, whatever their token is. */
    private static String application(Environment environment, ListableBeanFactory beans) {
      Stream<String> configured =
          Stream.of("restante.outbox.application", "spring.application.name")
              .map(environment::getProperty);
      Stream<String> mainClasses =
          Stream.of(beans.getBeanNamesForAnnotation(SpringBootConfiguration.class))
              .map(bean -> ClassUtils.getUserClass(beans.getType(bean)).getName());
      return Stream.concat(configured, mainClasses)
          .filter(StringUtils::hasText)
          .findFirst()
          .orElse("application");
    }

    @Bean
    static Transactions restanteTransactions() {
      return new Transactions();
    }

    @Bean
    OnceRollbackRule restanteOnceRollbackRule(
        ObjectProvider<TransactionAspectSupport> interceptors) {
      return new OnceRollbackRule(interceptors);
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
    HealthIndicator restanteHealthIndicator(RestanteListeners listeners) {
      return new ListenerHealth(listeners);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  @ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnExpression(
      "${management.health.restante.enabled:${management.health.defaults.enabled:true}}")
  static class WithHealthOfBoot3 {
    @Bean
    Boot3ListenerHealth restanteHealthIndicator(RestanteListeners listeners) {
      return new Boot3ListenerHealth(listeners);
    }
  }
}
