package io.restante.test.portability;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.webhook.EventStream;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.JmsConnectionFactory;

/**
 * A server of a {@link Machine}, and the checks that Restante must pass on each kind of server.
 *
 * @param token the token of the administrator
 */
record Node(URI root, String token) {

  RestClient admin() {
    return RestClient.at(api()).withToken(token);
  }

  void awaitReady() {
    patiently()
        .atMost(Machine.LIMIT)
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .untilAsserted(() -> RestClient.at(root).get("/restante/health/ready").expect(200));
  }

  void assertServesMailbox() {
    TestDomain domain = TestDomain.newDomain(admin());
    TestPrincipal sender = domain.sender();
    RestMailbox mailbox = domain.mailbox();

    try (EventStream stream = EventStream.open(api(), mailbox.path(), token)) {
      mailbox.as(sender.client()).submit("m1").expect(201);
      stream.awaitMails(1);
    }

    assertThat(mailbox.pendingIds()).containsExactly("m1");
    mailbox.acknowledge(sender.id(), "m1");
    assertThat(mailbox.pendingIds()).isEmpty();
  }

  void assertServesQueue() {
    RestQueue queue = newQueue();

    queue.enqueueAll(List.of("m1", "m2"));

    assertThat(queue.drain()).containsExactly("m1", "m2");
    assertThat(queue.state("m2")).isEqualTo("ACKED");
  }

  void assertServesAmqp() {
    RestQueue queue = newQueue();
    String uri = "amqpws://" + root.getAuthority() + "/restante/amqp";

    try (JMSContext jms = new JmsConnectionFactory("test", token, uri).createContext()) {
      Queue address = jms.createQueue(queue.path());
      jms.createProducer().send(address, "hello");

      assertThat(jms.createConsumer(address).receiveBody(String.class, 60_000)).isEqualTo("hello");
      patiently().until(() -> queue.counter("storedMessages") == 0);
    }
  }

  void assertServesMetrics() {
    TestDomain domain = TestDomain.newDomain(admin());
    RestClient scraper = domain.principal(new TestDomain.Grant("*", "metrics:read", "*")).client();

    assertThat(scraper.get("/metrics").expect(200).text())
        .contains("restante_health_status{", "_seconds_bucket{");
    RestClient.at(api()).get("/metrics").expect(401);
  }

  private RestQueue newQueue() {
    return RestQueue.in(TestDomain.newDomain(admin()), Map.of());
  }

  private URI api() {
    return root.resolve("/restante/v1");
  }
}
