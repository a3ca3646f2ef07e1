package io.restante.bench.wide;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.spring.RestanteAutoConfiguration;
import io.restante.spring.RestanteListener;
import io.restante.spring.RestanteListeners;
import io.restante.spring.RestanteTemplate;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** The cases of the Spring Boot starter. Each trial has its own application context. */
final class SpringCases {
  private SpringCases() {}

  /** The listeners of the application. A case resumes one of them. */
  public static final class Shop {
    private final AtomicInteger handled = new AtomicInteger();

    @RestanteListener(id = "queue", queue = "q")
    public void onMessage(String payload) {
      handled.incrementAndGet();
    }

    @RestanteListener(id = "group", topic = "t", group = "g")
    public void onEvent(String payload) {
      handled.incrementAndGet();
    }

    @RestanteListener(id = "mailbox", mailbox = "m")
    public void onEnvelope(byte[] body) {
      handled.incrementAndGet();
    }
  }

  private static AnnotationConfigApplicationContext start(CaseTrial trial) {
    AnnotationConfigApplicationContext context =
        trial.open(new AnnotationConfigApplicationContext());
    Map<String, Object> settings =
        Map.of(
            "restante.endpoint", trial.url(),
            "restante.token", trial.servers().token(),
            "restante.domain", trial.domain(),
            "restante.listener.auto-startup", "false");
    context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("wide", settings));
    context.registerBean(ObjectMapper.class, () -> new ObjectMapper());
    context.register(RestanteAutoConfiguration.class, Shop.class);
    context.refresh();
    return context;
  }

  static void send(CaseTrial trial) {
    QueueCases.create(trial);
    RestanteTemplate template = start(trial).getBean(RestanteTemplate.class);
    trial.timeEach(i -> template.enqueue("q", "m" + i, Map.of("text", trial.text())));
  }

  static void publish(CaseTrial trial) {
    TopicCases.create(trial);
    RestanteTemplate template = start(trial).getBean(RestanteTemplate.class);
    trial.timeEach(i -> template.publish("t", "e" + i, "bench", Map.of("text", trial.text())));
  }

  static void listenToQueue(CaseTrial trial) {
    QueueCases.fill(trial);
    timeListener(trial, "queue");
  }

  static void listenToGroup(CaseTrial trial) {
    TopicCases.fill(trial);
    timeListener(trial, "group");
  }

  static void listenToMailbox(CaseTrial trial) {
    MailboxCases.fill(trial);
    timeListener(trial, "mailbox");
  }

  private static void timeListener(CaseTrial trial, String id) {
    AnnotationConfigApplicationContext context = start(trial);
    RestanteListeners listeners = context.getBean(RestanteListeners.class);
    AtomicInteger handled = context.getBean(Shop.class).handled;
    trial.time(
        () -> {
          listeners.resume(id);
          trial.await(() -> handled.get() >= trial.size());
          listeners.pause(id).join();
        });
  }
}
