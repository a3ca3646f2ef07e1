package io.restante.test.client.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.request.AtomicCommand;
import io.restante.client.worker.Worker;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the examples of the section "Workers" in the README of the client. */
class WorkerExamplesIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, Map.of());
  private final QueueAddress orders = new QueueAddress(queue.domain(), queue.name());
  private final RestanteClient client =
      RestanteClient.builder()
          .endpoint(TestServer.baseUri().toString())
          .token(TestServer::adminToken)
          .build();
  private final List<String> done = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void aWorkerHandlesAMessage() {
    queue.enqueue("m", Map.of("payload", 17));

    Worker worker = client.worker(orders).handler(message -> process(message.payload())).start();

    awaitDone("17");
    worker.close();
    assertThat(queue.state("m")).isEqualTo("ACKED");
  }

  @Test
  void aCommandHandlerSendsAMessage() {
    QueueAddress shipping =
        new QueueAddress(domain.domain(), RestQueue.in(domain, Map.of()).name());
    queue.enqueue("m", Map.of("payload", 17));

    client
        .worker(orders)
        .commandHandler(
            order ->
                AtomicCommand.create()
                    .enqueue(OutgoingMessage.of(shipping, order.messageId(), order.payload())))
        .start();

    client.worker(shipping).handler(message -> process(message.payload())).start();
    awaitDone("17");
  }

  @Test
  void aMailboxWorkerHandlesAnEnvelope() {
    MailboxAddress mailbox = new MailboxAddress(domain.domain(), domain.mailbox().name());
    client.mailboxes().submit(Submission.of(mailbox, "m", "hello".getBytes(UTF_8)));

    client
        .worker(mailbox)
        .handler(
            envelope -> {
              if (envelope.kind() == EnvelopeKind.MESSAGE) {
                process(new String(envelope.body(), UTF_8));
              }
            })
        .start();

    awaitDone("hello");
  }

  @Test
  void aReaderContinuesAfterTheStoredPosition() {
    RestTopic events = RestTopic.in(domain, Map.of());
    events.publishAll(List.of("old", "new"));
    TopicAddress topic = new TopicAddress(events.domain(), events.name());
    long storedPosition = 1;

    client.reader(topic).after(storedPosition).handler(this::storeWithPosition).start();

    awaitDone("new at 2");
  }

  private void process(String content) {
    done.add(content);
  }

  private void storeWithPosition(PublishedEvent event) {
    done.add(event.eventId() + " at " + event.position());
  }

  private void awaitDone(String content) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(done).containsExactly(content));
  }
}
