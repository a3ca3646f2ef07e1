package io.restante.test.compatibility.java;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestDevice;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs with the jars of the last release work with this server. */
@Tag("slow")
class ReleasedClientsIT {

  @Test
  void clientUsesResourcesWithTheSettingsOfTheAdapter() throws Exception {
    assertThat(run(ClientProgram.class, newDomain()))
        .containsExactly("delay 0", "topics 1", "payload 17");
  }

  @Test
  void clientUsesAQueueWithExpiryMovesAndReplacement() throws Exception {
    TestDomain domain = TestDomain.newDomain();
    RestQueue queue = RestQueue.named(domain, "orders");
    queue
        .put(
            Map.of(
                "defaultTtlSeconds",
                600,
                "deadLetterQueue",
                "dead",
                "expiryQueue",
                "late",
                "maxReplaceDelaySeconds",
                5,
                "lastValue",
                true))
        .expect(201);
    queue.enqueue("old", Map.of("replaceKey", "k")).expect(201);
    queue.enqueue("new", Map.of("replaceKey", "k", "payload", 2)).expect(201);
    RestTopic topic = RestTopic.named(domain, "news");
    topic.put(Map.of()).expect(201);
    RestGroup.named(topic, "billing").put(Map.of("deadLetterQueue", "dead")).expect(201);

    assertThat(run(ClientProgram.class, argumentsOf(domain)))
        .containsExactly("delay 1000", "topics 1", "payload 2");
  }

  @Test
  void clientListsDevicesAndKeepsTheGrantsOfASignUpService() throws Exception {
    TestDomain domain = TestDomain.newDomain();
    TestPrincipal signUp =
        domain.principal(
            domain.grant("device:enrol", "*"),
            domain.grant("device:bind", "*"),
            domain.grant("device:erase", "*"),
            new TestDomain.Grant("*", "metrics:read", "*"));
    RestDevice.named(domain, "ann").as(signUp).enrol();
    String name = signUp.client().get("/whoami").text("name");
    List<String> arguments =
        List.of(TestServer.baseUri().toString(), TestServer.adminToken(), name);

    assertThat(run(GrantsProgram.class, arguments))
        .containsExactly("device:enrol", "device:bind", "device:erase", "metrics:read");
  }

  @SuppressWarnings("unchecked") // The class is a program of another class loader.
  private static List<String> run(Class<?> type, List<String> arguments) throws Exception {
    URL[] classPath = {
      ReleasedBuild.file(Baseline.PREVIOUS, "restante-api.jar").toUri().toURL(),
      ReleasedBuild.file(Baseline.PREVIOUS, "restante-client.jar").toUri().toURL(),
      ClientProgram.class.getProtectionDomain().getCodeSource().getLocation()
    };
    try (URLClassLoader jars =
        new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
      Object program = jars.loadClass(type.getName()).getConstructor().newInstance();
      return ((UnaryOperator<List<String>>) program).apply(arguments);
    }
  }

  private static List<String> newDomain() {
    TestDomain domain = TestDomain.newDomain();
    int large = 2 << 20;
    RestQueue.named(domain, "orders")
        .put(Map.of("retryBaseMillis", 0, "payloadLimitBytes", large))
        .expect(201);
    RestTopic topic = RestTopic.named(domain, "news");
    topic.put(Map.of("whenFull", "DROP_FINISHED", "payloadLimitBytes", large)).expect(201);
    domain.admin().put(topic.path() + "/groups/billing", Map.of("retryBaseMillis", 0)).expect(201);
    return argumentsOf(domain);
  }

  private static List<String> argumentsOf(TestDomain domain) {
    return List.of(TestServer.baseUri().toString(), TestServer.adminToken(), domain.domain());
  }
}
