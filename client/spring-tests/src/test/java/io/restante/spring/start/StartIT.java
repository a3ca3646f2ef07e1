package io.restante.spring.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.json.JsonObject;
import io.restante.client.worker.WorkerState;
import io.restante.junit.RestanteExtension;
import io.restante.junit.TestRestante;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.spring.RestanteListener;
import io.restante.spring.RestanteListeners;
import io.restante.spring.RestanteResource;
import io.restante.spring.RestanteTemplate;
import io.restante.spring.shop.Order;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.security.Principal;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.messaging.handler.annotation.DestinationVariable;
import org.springframework.messaging.handler.annotation.Headers;

/** The start and the stop of applications. Each has H2 as its database. */
@Tag("system")
@ExtendWith(RestanteExtension.class)
class StartIT {
  private TestRestante restante;

  @EnableAutoConfiguration
  static class Application {}

  static class WithPrincipal {
    @RestanteListener(queue = "orders")
    void handle(Order order, Principal user) {}
  }

  static class WithNumber {
    @RestanteListener(queue = "orders")
    void handle(Order order, int attempt) {}
  }

  static class WithBean {
    @RestanteListener(queue = "orders")
    void handle(Order order, RestanteTemplate template) {}
  }

  static class WithVariable {
    @RestanteListener(queue = "orders")
    void handle(Order order, @DestinationVariable String id) {}
  }

  static class WithTextAsHeaders {
    @RestanteListener(queue = "orders")
    void handle(Order order, @Headers String headers) {}
  }

  static class Resources {
    @Bean
    RestanteResource group() {
      return RestanteResource.group("sales", "shop");
    }

    @Bean
    RestanteResource topic() {
      return RestanteResource.topic("sales");
    }

    @Bean
    RestanteResource queue() {
      return RestanteResource.queue("orders").with("maxAttempts", 3);
    }
  }

  static class Endless {
    final CountDownLatch called = new CountDownLatch(1);

    @RestanteListener(id = "endless", queue = "orders")
    void handle() throws InterruptedException {
      called.countDown();
      new CountDownLatch(1).await();
    }
  }

  @BeforeEach
  void take(TestRestante ofTest) {
    restante = ofTest;
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        WithPrincipal.class,
        WithNumber.class,
        WithBean.class,
        WithVariable.class,
        WithTextAsHeaders.class
      })
  void aParameterThatNothingResolvesFailsTheStart(Class<?> listener) {
    assertThatThrownBy(() -> start(listener))
        .rootCause()
        .hasMessageContaining(listener.getSimpleName() + ".handle gets no value for parameter 2");
  }

  @Test
  void withH2TheStartNamesTheSettingThatHelps() {
    assertThatThrownBy(() -> start(Application.class, "--restante.outbox.enabled=true"))
        .rootCause()
        .hasMessageContainingAll("H2", "restante.outbox.enabled=false");
  }

  @Test
  void theStartCreatesMissingResourcesAndChangesNoOthers() {
    QueueAddress orders = restante.queue("orders", JsonObject.of("maxAttempts", 7));

    start(Resources.class).close();

    GroupAddress group = new GroupAddress(new TopicAddress(restante.domain(), "sales"), "shop");
    assertThat(restante.client().groups().find(group)).isPresent();
    assertThat(restante.client().queues().find(orders).orElseThrow().toString())
        .contains("maxAttempts=7");
  }

  @Test
  @Timeout(25)
  void aListenerThatIsSwitchedOffCanResumeAndHasTheTimeOfTheSettingAtTheEnd() throws Exception {
    QueueAddress orders = restante.queue("orders");
    restante.client().queues().enqueue(OutgoingMessage.of(orders, "m", "1"));
    try (ConfigurableApplicationContext application =
        start(
            Endless.class,
            "--restante.listener.auto-startup=false",
            "--restante.listener.shutdown-timeout=10ms")) {
      RestanteListeners listeners = application.getBean(RestanteListeners.class);
      assertThat(listeners.states().get("endless").status()).isEqualTo(WorkerState.Status.CLOSED);

      listeners.resume("endless");
      application.getBean(Endless.class).called.await();
    }

    assertThat(restante.awaitMessage("orders").attempt()).isOne();
  }

  private ConfigurableApplicationContext start(Class<?> bean, String... arguments) {
    return new SpringApplicationBuilder(Application.class)
        .sources(bean)
        .web(WebApplicationType.NONE)
        .properties(
            "spring.config.name=none",
            "spring.sql.init.mode=never",
            "restante.outbox.enabled=false",
            "restante.endpoint=" + restante.endpoint(),
            "restante.token=" + restante.token(),
            "restante.domain=" + restante.domain())
        .run(arguments);
  }
}
