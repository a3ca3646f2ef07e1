package io.restante.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.RestanteClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;

/** A listener starts, or its bean is refused. */
class ListenerBeansTest {
  private final ApplicationContextRunner application =
      AutoConfigurationTest.application().withBean(RestanteClient.class, Offline::client);

  @ParameterizedTest
  @ValueSource(classes = {ByInterface.class, BehindAScopedProxy.class})
  void aListenerStartsDespiteLazyInitialization(Class<?> beans) {
    application
        .withBean(LazyInitializationBeanFactoryPostProcessor.class)
        .withUserConfiguration(beans)
        .run(
            context ->
                assertThat(context.getBean(RestanteListeners.class).states())
                    .containsOnlyKeys("orders.handle()"));
  }

  @ParameterizedTest
  @ValueSource(classes = {Prototype.class, UsedPrototypeByInterface.class})
  void aPrototypeFailsTheStart(Class<?> beans) {
    application
        .withUserConfiguration(beans)
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .hasMessageContainingAll("bean orders", "singleton"));
  }

  @Test
  void aListenerThatAppearsAfterTheStartIsRefused() {
    application
        .withUserConfiguration(PrototypeByInterface.class)
        .run(
            context ->
                assertThatThrownBy(() -> context.getBean("orders"))
                    .rootCause()
                    .hasMessageContaining("cannot start"));
  }

  @Test
  void aLazyBeanThatCannotBeCreatedDoesNotFailTheStart() {
    application
        .withUserConfiguration(Unavailable.class)
        .run(context -> assertThat(context).hasNotFailed());
  }

  interface Service {}

  static class Orders implements Service {
    @RestanteListener(queue = "orders")
    void handle() {}
  }

  static class ByInterface {
    @Bean
    Service orders() {
      return new Orders();
    }
  }

  static class BehindAScopedProxy {
    @Bean
    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    Orders orders() {
      return new Orders();
    }
  }

  static class Prototype {
    @Bean
    @Scope("prototype")
    Orders orders() {
      return new Orders();
    }
  }

  static class PrototypeByInterface {
    @Bean
    @Scope("prototype")
    Service orders() {
      return new Orders();
    }
  }

  static class UsedPrototypeByInterface extends PrototypeByInterface {
    @Bean
    String user(Service orders) {
      return orders.getClass().getName();
    }
  }

  static class Unavailable {
    @Bean
    @Lazy
    Service unavailable() {
      throw new IllegalStateException("Not configured.");
    }
  }
}
