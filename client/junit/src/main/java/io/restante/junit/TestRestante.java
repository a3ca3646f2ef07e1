package io.restante.junit;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.mapper.PayloadMapper;
import io.restante.client.request.Enrolment;
import io.restante.client.worker.ReceivedMessage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.queue.Delivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.EventStatus;
import io.restante.topic.GroupAddress;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;

/**
 * The domain of one test, in a real Restante. A test gets it as a parameter. All names are in this
 * domain. A wait that does not end in time throws an {@link AssertionError} with the last state.
 */
public final class TestRestante {
  private static final Duration POLL = Duration.ofMillis(10);

  private final Installation installation;
  private final String domain;
  private final Map<String, RestanteClient> deviceClients = new ConcurrentHashMap<>();
  private final Map<String, Long> lastEvents = new ConcurrentHashMap<>();
  private final RejectedItems rejected;
  private final RestanteClient client;
  private volatile Duration timeout = Duration.ofSeconds(30);

  /** Creates a domain in the shared installation. */
  TestRestante(PayloadMapper mapper) {
    this(Installation.shared(), Installation.shared().newDomain(), mapper);
  }

  TestRestante(Installation installation, String domain, PayloadMapper mapper) {
    this.installation = installation;
    this.domain = domain;
    rejected = new RejectedItems(domain);
    client = newClient(token(), mapper);
  }

  /** Returns the base URL, which ends in {@code /restante/v1}. */
  public String endpoint() {
    return installation.endpoint();
  }

  /** Returns the token of the administrator. */
  public String token() {
    return installation.token();
  }

  public String domain() {
    return domain;
  }

  /** Returns a client of the administrator. It is closed after the test, with its workers. */
  public RestanteClient client() {
    return client;
  }

  /** Sets the time of each later wait. Default: 30 seconds. */
  public TestRestante timeout(Duration limit) {
    timeout = Objects.requireNonNull(limit);
    return this;
  }

  /** Creates a queue, unless it exists. */
  public QueueAddress queue(String name) {
    return queue(name, JsonObject.EMPTY);
  }

  /** Creates a queue, or changes these of its settings, such as {@code maxAttempts}. */
  public QueueAddress queue(String name, JsonObject settings) {
    QueueAddress queue = new QueueAddress(domain, name);
    client.queues().put(queue, settings);
    return queue;
  }

  /** Creates a topic, unless it exists. */
  public TopicAddress topic(String name) {
    TopicAddress topic = new TopicAddress(domain, name);
    client.topics().put(topic);
    return topic;
  }

  /** Creates a consumer group and its topic, unless they exist. */
  public GroupAddress group(String topic, String name) {
    return group(topic, name, JsonObject.EMPTY);
  }

  /** Creates a consumer group and its topic, or changes these settings of the group. */
  public GroupAddress group(String topic, String name, JsonObject settings) {
    GroupAddress group = new GroupAddress(topic(topic), name);
    client.groups().put(group, settings);
    return group;
  }

  /** Creates a mailbox, unless it exists. */
  public MailboxAddress mailbox(String name) {
    MailboxAddress mailbox = new MailboxAddress(domain, name);
    client.mailboxes().put(mailbox);
    return mailbox;
  }

  /** Creates a mailbox, or changes these of its settings, such as {@code retention}. */
  public MailboxAddress mailbox(String name, JsonObject settings) {
    MailboxAddress mailbox = new MailboxAddress(domain, name);
    client.mailboxes().put(mailbox, settings);
    return mailbox;
  }

  /**
   * Enrols a device with a token.
   *
   * @param submitTo the mailboxes to which it may submit: names, or prefixes such as {@code team-*}
   */
  public TestDevice device(String name, String... submitTo) {
    return device(name, JsonObject.EMPTY, submitTo);
  }

  /** Enrols a device with a token, and with these settings of its mailbox. */
  public TestDevice device(String name, JsonObject settings, String... submitTo) {
    Enrolment enrolment =
        Enrolment.of(new MailboxAddress(domain, name))
            .withMailbox(settings)
            .withSubmitTo(List.of(submitTo))
            .withToken();
    return new TestDevice(client.devices().enrol(enrolment), this::clientOfDevice);
  }

  /**
   * Adds a grant in this domain, such as {@code mailbox:submit} on {@code mailboxes/driver-*}. If
   * no principal has the name, creates one of the kind {@code APPLICATION}.
   *
   * @return the id of the principal
   */
  public String grant(String principal, String capability, String resource) {
    return ApplicationGrants.add(
        client.principals(),
        principal,
        JsonObject.of("domain", domain).with("capability", capability).with("resource", resource));
  }

  /**
   * Deploys a WAR, an EAR or a JAR until the end of the test, and waits until its MDBs receive. It
   * needs {@link RestanteArchiveTest}.
   *
   * @throws AssertionError with WildFly's reason if the deployment fails, or with the last error of
   *     an MDB that does not receive in time
   */
  public void deploy(Path archive) {
    installation.cli().deploy(archive);
    await(
        "each MDB to receive",
        () -> Optional.of(client.admin().beans().objects("beans")),
        beans -> beans.stream().allMatch(bean -> bean.has("source")));
  }

  /**
   * Runs commands of WildFly's CLI as one script, and returns their output. It needs {@link
   * RestanteArchiveTest}.
   *
   * @throws AssertionError with WildFly's reason if a command fails
   */
  public String cli(String... commands) {
    return installation.cli().run(String.join("\n", commands));
  }

  /** Returns the URL of a path on the server, such as {@code /shop/orders} of a deployed WAR. */
  public URI url(String path) {
    return URI.create(endpoint()).resolve("/").resolve(path);
  }

  /**
   * Waits for the next envelope of a mailbox, and acknowledges it. Use it for a mailbox that no
   * device reads.
   */
  public PendingEnvelope awaitEnvelope(String mailbox) {
    MailboxAddress address = new MailboxAddress(domain, mailbox);
    PullQuery first = new PullQuery(address, 0, 1, null);
    PendingEnvelope envelope =
        await(
            "an envelope in the mailbox " + mailbox,
            () -> client.mailboxes().pull(first, Duration.ZERO).envelopes().stream().findFirst(),
            any -> true);
    client.mailboxes().acknowledge(address, List.of(envelope.identity()));
    return envelope;
  }

  /**
   * Waits for the next message of a queue, and acknowledges it. Use it for a queue without a
   * listener.
   */
  public ReceivedMessage awaitMessage(String queue) {
    QueueAddress address = new QueueAddress(domain, queue);
    Delivery delivery =
        await(
            "a message in the queue " + queue,
            () ->
                client.queues().receive(address, ReceiveRequest.of(1), Duration.ZERO).stream()
                    .findFirst(),
            any -> true);
    client.queues().settle(address, Settlement.ACK, DeliverySettlement.of(delivery.token()));
    return new ReceivedMessage(delivery, () -> false, client.mapper());
  }

  /** Waits for the first event of a topic that this method has not returned yet. */
  public PublishedEvent awaitEvent(String topic) {
    Long last = lastEvents.get(topic);
    EventQuery query = last == null ? EventQuery.first() : EventQuery.after(last);
    PublishedEvent event =
        await(
            "an event in the topic " + topic,
            () ->
                client
                    .topics()
                    .read(new TopicAddress(domain, topic), query, Duration.ZERO)
                    .events()
                    .stream()
                    .findFirst(),
            any -> true);
    lastEvents.put(topic, event.position());
    return event;
  }

  /** Waits until a consumer has acknowledged a message. */
  public void awaitAcknowledged(String queue, String messageId) {
    awaitState(queue, messageId, "ACKED");
  }

  /** Waits until a group has acknowledged an event. */
  public void awaitAcknowledged(String topic, String group, String eventId) {
    GroupAddress address = new GroupAddress(new TopicAddress(domain, topic), group);
    long position =
        await("the event " + eventId, () -> findEvent(address.topic(), eventId), any -> true)
            .position();
    await(
        "the acknowledgement of " + eventId + " by the group " + group,
        () -> client.groups().findEvent(address, position),
        status -> status.state() == EventStatus.EventState.ACKED);
  }

  /**
   * Waits until a message is a dead letter. Returns its fields, such as {@code reason} and {@code
   * detail}.
   */
  public JsonObject awaitDeadLetter(String queue, String messageId) {
    return awaitState(queue, messageId, "DEAD_LETTERED");
  }

  /**
   * Waits until an event is a dead letter of a group. Returns its fields, such as {@code reason}
   * and {@code detail}.
   */
  public JsonObject awaitDeadLetter(String topic, String group, String eventId) {
    GroupAddress address = new GroupAddress(new TopicAddress(domain, topic), group);
    return await(
        "the dead letter " + eventId + " in the group " + group,
        () ->
            StreamSupport.stream(client.groups().deadLetters(address).spliterator(), false)
                .filter(letter -> letter.text("eventId").equals(eventId))
                .findFirst(),
        any -> true);
  }

  /** Lets a failed wait name the rejected items of an application's outbox. */
  void watchOutboxOf(RestanteClient application) {
    rejected.watch(application);
  }

  void close(Optional<Throwable> testFailure) {
    try {
      rejected.stop();
      deviceClients.values().forEach(RestanteClient::close);
      client.close();
    } finally {
      installation.endTest(testFailure);
    }
  }

  private RestanteClient clientOfDevice(String token) {
    return deviceClients.computeIfAbsent(token, own -> newClient(own, client.mapper()));
  }

  private RestanteClient newClient(String token, PayloadMapper mapper) {
    RestanteClient created =
        RestanteClient.builder().endpoint(endpoint()).token(() -> token).mapper(mapper).build();
    rejected.watch(created);
    return created;
  }

  private JsonObject awaitState(String queue, String messageId, String state) {
    return await(
        "the message %s in the queue %s to be %s".formatted(messageId, queue, state),
        () -> client.queues().findMessage(new QueueAddress(domain, queue), messageId),
        message -> message.text("state").equals(state));
  }

  private Optional<PublishedEvent> findEvent(TopicAddress topic, String eventId) {
    EventQuery query = EventQuery.first();
    while (true) {
      EventPage page = client.topics().read(topic, query, Duration.ZERO);
      Optional<PublishedEvent> found =
          page.events().stream().filter(event -> event.eventId().equals(eventId)).findFirst();
      if (found.isPresent() || !page.hasMore()) {
        return found;
      }
      query = query.continueAfter(page.position());
    }
  }

  private <T> T await(String expected, Supplier<Optional<T>> look, Predicate<T> isDone) {
    long begun = System.nanoTime();
    while (true) {
      Optional<T> found = look.get();
      if (found.filter(isDone).isPresent()) {
        return found.get();
      }
      if (System.nanoTime() - begun > timeout.toNanos()) {
        throw new AssertionError(
            "Waited %d ms for %s, and found %s.%s"
                .formatted(
                    timeout.toMillis(),
                    expected,
                    found.map(Object::toString).orElse("none"),
                    rejected));
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }
}
