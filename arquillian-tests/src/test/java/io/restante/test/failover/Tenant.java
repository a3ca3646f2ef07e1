package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.RestanteClientException;
import io.restante.client.worker.Worker;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.test.access.IdentityProvider;
import io.restante.test.durability.Clients;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * A domain with a queue, a service and a device. Its clients know only the shared address, and have
 * only tokens of the identity provider.
 */
final class Tenant implements AutoCloseable {
  private static final String DEVICE = "phone";

  final QueueAddress queue;

  private final String domain;
  private final MailboxAddress mailbox;
  private final RestanteClient service;
  private final RestanteClient device;
  private final Clients stream = new Clients();
  private final AtomicInteger sent = new AtomicInteger();
  private final Set<String> messages = ConcurrentHashMap.newKeySet();
  private final Set<String> envelopes = ConcurrentHashMap.newKeySet();
  private Clients producer;
  private Worker worker;

  Tenant(String domain, URI shared, IdentityProvider provider) {
    this.domain = domain;
    queue = new QueueAddress(domain, "invoices");
    mailbox = new MailboxAddress(domain, DEVICE);
    service = client(shared, provider, domain + "-service");
    device = client(shared, provider, domain + "-device");
  }

  void create(RestClient admin) {
    admin.put("/domains/" + domain, Map.of()).expect(201);
    admin.put("/domains/" + domain + "/queues/invoices", Map.of("maxAttempts", 20)).expect(201);
    admit(admin);
  }

  /** Gives the subjects their principals in an installation. */
  void admit(RestClient admin) {
    TestPrincipal principal =
        TestDomain.newDomain(admin)
            .principal(
                new TestDomain.Grant(domain, "queue:enqueue", "queues/*"),
                new TestDomain.Grant(domain, "queue:consume", "queues/*"),
                new TestDomain.Grant(domain, "mailbox:submit", "mailboxes/*"));
    admin
        .put("/principals/" + principal.id() + "/subject", Map.of("subject", domain + "-service"))
        .expect(200);
    admin
        .put("/domains/" + domain + "/devices/" + DEVICE, Map.of("subject", domain + "-device"))
        .expect(201);
  }

  void start() {
    stream.repeat(this::receiveUntilTheStreamEnds);
    startConsumer();
    startProducer();
  }

  void startProducer() {
    producer = new Clients();
    producer.repeat(
        () -> {
          String id = "m" + sent.get();
          service.queues().enqueue(OutgoingMessage.of(queue, id, "1"));
          service.mailboxes().submit(Submission.of(mailbox, id, new byte[1]));
          sent.incrementAndGet();
        });
  }

  void startConsumer() {
    worker = service.worker(queue).handler(message -> messages.add(message.messageId())).start();
  }

  void stopProducer() {
    producer.finish();
  }

  void stopConsumer() {
    worker.close();
  }

  /** Waits until more messages are sent. */
  void awaitSends() {
    int before = sent.get();
    producer.await(() -> sent.get() > before + 20);
  }

  /** Waits until more messages and envelopes have arrived. */
  void awaitTraffic() {
    String id = "m" + (sent.get() + 20);
    producer.await(() -> messages.contains(id) && envelopes.contains(id));
  }

  void awaitEnvelopes() {
    stream.await(() -> envelopes.size() >= sent.get());
  }

  void assertAllHasArrived() {
    stopProducer();
    stream.await(() -> messages.size() >= sent.get() && envelopes.size() >= sent.get());
    List<String> ids = IntStream.range(0, sent.get()).mapToObj(number -> "m" + number).toList();
    assertThat(messages).isEqualTo(Set.copyOf(ids));
    assertThat(envelopes).isEqualTo(Set.copyOf(ids));
  }

  private void receiveUntilTheStreamEnds() {
    try {
      device.mailboxes().stream(
          mailbox,
          true,
          envelope -> {
            device.mailboxes().acknowledge(mailbox, List.of(envelope.identity()));
            envelopes.add(envelope.messageId());
            return true;
          });
    } catch (RestanteClientException broken) {
      if (stream.areRunning() && broken instanceof RequestRejectedException) {
        throw broken;
      }
    }
  }

  private static RestanteClient client(URI shared, IdentityProvider provider, String subject) {
    return RestanteClient.builder()
        .endpoint(shared.toString())
        .token(() -> provider.token("ec", subject))
        .timeout(Duration.ofMinutes(4))
        .build();
  }

  @Override
  public void close() {
    stream.stop();
    if (producer != null) {
      producer.stop();
    }
    service.close();
    device.close();
  }
}
