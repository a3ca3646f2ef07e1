package io.restante.test.failover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.AtomicCommand;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.test.durability.Clients;
import io.restante.test.harness.RestClient;
import io.restante.topic.EventQuery;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * An application with the Java client, which catches no exception and repeats no call. Workers pass
 * each payload from a queue to a topic, and from there to a mailbox. Producers send to all three,
 * and an event stream follows the topic.
 *
 * <p>A worker gives its output a new id in each run, so the server cannot hide a doubled effect.
 */
final class JavaClientBook implements Book, AutoCloseable {

  private static final String DOMAIN = "shop";
  private static final QueueAddress QUEUE = new QueueAddress(DOMAIN, "orders");
  private static final TopicAddress TOPIC = new TopicAddress(DOMAIN, "accepted");
  private static final GroupAddress GROUP = new GroupAddress(TOPIC, "billing");
  private static final MailboxAddress MAILBOX = new MailboxAddress(DOMAIN, "invoices");
  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final String LAST = "\"last\"";

  private final RestanteClient client;
  private final Clients follower = new Clients();
  private final Queue<String> sent = new ConcurrentLinkedQueue<>();
  private final Queue<String> throughTheTopic = new ConcurrentLinkedQueue<>();
  private final Queue<PublishedEvent> streamed = new ConcurrentLinkedQueue<>();
  private final AtomicLong longestCall = new AtomicLong();

  /** The payloads by the sequence of their envelope. A handler may get an envelope again. */
  private final Map<Long, String> arrived = new ConcurrentHashMap<>();

  JavaClientBook(RestanteClient client) {
    this.client = client;
    JsonObject attempts = JsonObject.of("maxAttempts", 1_000);
    client.admin().putDomain(DOMAIN);
    client.queues().put(QUEUE, attempts);
    client.topics().put(TOPIC);
    client.groups().put(GROUP, attempts);
    client.mailboxes().put(MAILBOX);
    client
        .worker(QUEUE)
        .leaseDuration(LEASE)
        .commandHandler(message -> AtomicCommand.create().publish(event(message.payload())))
        .start();
    client
        .worker(GROUP)
        .leaseDuration(LEASE)
        .commandHandler(event -> AtomicCommand.create().submit(envelope(event.payload())))
        .start();
    client
        .worker(MAILBOX)
        .handler(envelope -> arrived.put(envelope.sequence(), new String(envelope.body(), UTF_8)))
        .start();
    follower.start(this::follow);
  }

  /** Sends one payload to each resource, and waits until all have arrived in the mailbox. */
  @Override
  public void step(RestClient unused) {
    String ordered =
        send(text -> client.queues().enqueue(OutgoingMessage.of(QUEUE, newId(), text)));
    String published = send(text -> client.topics().publish(event(text)));
    String submitted = send(text -> client.mailboxes().submit(envelope(text)));
    throughTheTopic.addAll(List.of(ordered, published));
    follower.await(() -> arrived.values().containsAll(List.of(ordered, published, submitted)));
  }

  /** Returns the longest call of a producer since the last question, with its retries. */
  Duration takeLongestCall() {
    return Duration.ofNanos(longestCall.getAndSet(0));
  }

  @Override
  public void verify() {
    // The last payload arrives after each one that a worker has doubled.
    client.queues().enqueue(OutgoingMessage.of(QUEUE, newId(), LAST));
    List.of(sent, throughTheTopic).forEach(payloads -> payloads.add(LAST));
    follower.await(() -> arrived.containsValue(LAST));
    follower.finish();

    assertThat(arrived.values()).containsExactlyInAnyOrderElementsOf(sent);
    assertThat(streamed.stream().map(PublishedEvent::payload))
        .containsExactlyInAnyOrderElementsOf(throughTheTopic);
    assertThat(streamed.stream().map(PublishedEvent::position))
        .isEqualTo(LongStream.rangeClosed(1, streamed.size()).boxed().toList());
    assertThat(streamed.stream().map(PublishedEvent::sequence)).isSorted();
  }

  @Override
  public void close() {
    follower.close();
    client.close();
  }

  private String send(Consumer<String> call) {
    String payload = '"' + newId() + '"';
    long begun = System.nanoTime();
    call.accept(payload);
    longestCall.accumulateAndGet(System.nanoTime() - begun, Math::max);
    sent.add(payload);
    return payload;
  }

  /** A stream ends when its node stops. The next one continues after its last event. */
  private void follow() {
    EventQuery query = EventQuery.after(0);
    while (streamed.stream().noneMatch(event -> event.payload().equals(LAST))) {
      query =
          client.topics().stream(
              TOPIC, query, event -> streamed.add(event) && !event.payload().equals(LAST));
    }
  }

  private static OutgoingEvent event(String payload) {
    return OutgoingEvent.of(TOPIC, newId(), "accepted", null, payload);
  }

  private static Submission envelope(String payload) {
    return Submission.of(MAILBOX, newId(), payload.getBytes(UTF_8));
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
