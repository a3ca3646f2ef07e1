package io.restante.client;

import io.restante.client.database.Database;
import io.restante.client.http.Endpoints;
import io.restante.client.http.Transport;
import io.restante.client.lifecycle.Started;
import io.restante.client.mapper.PayloadMapper;
import io.restante.client.monitor.ClientListener;
import io.restante.client.monitor.Listeners;
import io.restante.client.outbox.OutboxBuilder;
import io.restante.client.request.AdminRequests;
import io.restante.client.request.CommandRequests;
import io.restante.client.request.DeviceRequests;
import io.restante.client.request.EnvelopeRequests;
import io.restante.client.request.GroupRequests;
import io.restante.client.request.InboxRequests;
import io.restante.client.request.MailboxRequests;
import io.restante.client.request.OverviewRequests;
import io.restante.client.request.PrincipalRequests;
import io.restante.client.request.QueueRequests;
import io.restante.client.request.RecordRequests;
import io.restante.client.request.SagaRequests;
import io.restante.client.request.ScheduleRequests;
import io.restante.client.request.TopicRequests;
import io.restante.client.worker.MailboxWorkerBuilder;
import io.restante.client.worker.ReaderBuilder;
import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.client.worker.WorkerBuilder;
import io.restante.client.worker.WorkerContext;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * The client of a Restante installation. It is thread-safe, and an application needs only one.
 *
 * <p>A call repeats its request until it has an answer or its timeout has passed. The server
 * recognizes a repeated request, so a lost answer has no second effect. A call that fails throws a
 * {@link io.restante.client.error.RestanteClientException}.
 */
public final class RestanteClient implements AutoCloseable {
  private final Transport transport;
  private final Listeners listeners;
  private final Started started;
  private final PayloadMapper mapper;
  private final Function<Throwable, String> nackDetail;

  private RestanteClient(
      Transport transport,
      Listeners listeners,
      Started started,
      PayloadMapper mapper,
      Function<Throwable, String> nackDetail) {
    this.mapper = mapper;
    this.nackDetail = nackDetail;
    this.transport = transport;
    this.listeners = listeners;
    this.started = started;
  }

  public static Builder builder() {
    return new Builder();
  }

  public QueueRequests queues() {
    return new QueueRequests(transport, mapper);
  }

  public TopicRequests topics() {
    return new TopicRequests(transport, mapper);
  }

  public GroupRequests groups() {
    return new GroupRequests(transport);
  }

  public MailboxRequests mailboxes() {
    return new MailboxRequests(transport);
  }

  public EnvelopeRequests envelopes() {
    return new EnvelopeRequests(transport);
  }

  public DeviceRequests devices() {
    return new DeviceRequests(transport);
  }

  public CommandRequests commands() {
    return new CommandRequests(transport);
  }

  public RecordRequests records() {
    return new RecordRequests(transport);
  }

  public ScheduleRequests schedules() {
    return new ScheduleRequests(transport);
  }

  public SagaRequests sagas() {
    return new SagaRequests(transport);
  }

  public InboxRequests inbox() {
    return new InboxRequests(transport);
  }

  public PrincipalRequests principals() {
    return new PrincipalRequests(transport);
  }

  public OverviewRequests overview() {
    return new OverviewRequests(transport);
  }

  public AdminRequests admin() {
    return new AdminRequests(transport);
  }

  /**
   * Returns a view of this client for one call with a known key. The view is closed with the
   * client. Its workers and outboxes do not use the key.
   */
  public RestanteClient withIdempotencyKey(String key) {
    return new RestanteClient(transport.withKey(key), listeners, started, mapper, nackDetail);
  }

  /** Returns the builder of a worker that handles the messages of a queue. */
  public WorkerBuilder<ReceivedMessage> worker(QueueAddress queue) {
    return WorkerBuilder.of(context(queue.domain(), queue.resource()), queue)
        .nackDetail(nackDetail);
  }

  /** Returns the builder of a worker that handles the events of a consumer group. */
  public WorkerBuilder<ReceivedEvent> worker(GroupAddress group) {
    return WorkerBuilder.of(context(group.domain(), group.resource()), group)
        .nackDetail(nackDetail);
  }

  /** Returns the builder of a worker that handles the envelopes of a mailbox. */
  public MailboxWorkerBuilder worker(MailboxAddress mailbox) {
    return new MailboxWorkerBuilder(context(mailbox.domain(), mailbox.resource()), mailbox);
  }

  /** Returns the builder of a reader that follows a topic without a group. */
  public ReaderBuilder reader(TopicAddress topic) {
    return new ReaderBuilder(context(topic.domain(), topic.resource()), topic);
  }

  /**
   * Returns the builder of an outbox in MariaDB, PostgreSQL or SQLite. The data source should be a
   * pool.
   */
  public OutboxBuilder outbox(DataSource database) {
    return new OutboxBuilder(() -> Database.of(database), transport, listeners, started);
  }

  /**
   * Returns the builder of an outbox in an SQLite file. It needs {@code org.xerial:sqlite-jdbc}.
   */
  public OutboxBuilder outbox(Path file) {
    return new OutboxBuilder(() -> Database.of(file), transport, listeners, started);
  }

  /** Returns the mapper of typed payloads. */
  public PayloadMapper mapper() {
    return mapper;
  }

  /** Returns the transport, for requests that have no method. */
  public Transport transport() {
    return transport;
  }

  /** Returns the listeners, to which adapters add their own. */
  public Listeners listener() {
    return listeners;
  }

  /** Returns the work that is closed with this client, to which other modules add their own. */
  public Started started() {
    return started;
  }

  /** Closes everything that the client has started, and waits for it. */
  @Override
  public void close() {
    started.closeAll();
    transport.close();
  }

  private WorkerContext context(String domain, String resource) {
    return new WorkerContext(
        transport.withoutRetries(), listeners, started, domain + '/' + resource, mapper);
  }

  /** The settings of a client. Endpoint and token are required. */
  public static final class Builder {
    private final List<ClientListener> listeners = new ArrayList<>();
    private List<String> endpoints = List.of();
    private Supplier<String> token;
    private PayloadMapper mapper = PayloadMapper.none();
    private Function<Throwable, String> nackDetail;
    private Duration timeout = Duration.ofSeconds(30);
    private HttpClient.Builder http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5));

    private Builder() {}

    /**
     * Sets the base URLs of the nodes, such as {@code https://host/restante/v1}. If one fails, the
     * client uses the next.
     */
    public Builder endpoint(String... urls) {
      endpoints = Stream.of(urls).map(Builder::requireUrl).toList();
      return this;
    }

    /** Sets the source of the token. It is called for each request, so it must be fast. */
    public Builder token(Supplier<String> supplier) {
      token = supplier;
      return this;
    }

    /**
     * Sets the time for a whole call, with its retries. A long poll has its wait in addition. An
     * answer may take longer while its bytes arrive, and a large request up to four times as long.
     * Default: 30 seconds.
     */
    public Builder timeout(Duration limit) {
      if (limit.isNegative() || limit.isZero()) {
        throw new IllegalArgumentException("timeout must be positive.");
      }
      timeout = limit;
      return this;
    }

    /** Sets TLS, proxy and version of HTTP. Default: HTTP/1.1, with 5 seconds to connect. */
    public Builder http(HttpClient.Builder settings) {
      http = Objects.requireNonNull(settings);
      return this;
    }

    /** Sets the mapper for payloads that are objects. By default there is none. */
    public Builder mapper(PayloadMapper payloads) {
      mapper = Objects.requireNonNull(payloads);
      return this;
    }

    /**
     * Sets the default of {@link WorkerBuilder#nackDetail} for all workers. Without this call, they
     * send the class and the message of an exception, unless the system property {@code
     * restante.nack-detail} or the variable {@code RESTANTE_NACK_DETAIL} is {@code false}.
     */
    public Builder nackDetail(Function<Throwable, String> detail) {
      nackDetail = Objects.requireNonNull(detail);
      return this;
    }

    /** Adds a listener. */
    public Builder listener(ClientListener listener) {
      listeners.add(listener);
      return this;
    }

    /** Returns the client. It connects at its first call. */
    public RestanteClient build() {
      if (endpoints.isEmpty() || token == null) {
        throw new IllegalStateException("Set endpoint and token before you build the client.");
      }
      Function<Throwable, String> detail =
          Objects.requireNonNullElseGet(
              nackDetail, () -> NackDetailSetting.read(System::getProperty, System::getenv));
      Listeners all = new Listeners();
      listeners.forEach(all::add);
      return new RestanteClient(
          new Transport(new Endpoints(endpoints, token, http.build()), timeout, all),
          all,
          new Started(),
          mapper,
          detail);
    }

    private static String requireUrl(String url) {
      if (url == null || !url.matches("https?://[^\\s@?#]+") || URI.create(url).getHost() == null) {
        throw new IllegalArgumentException(
            "endpoint must be a URL such as https://host/restante/v1.");
      }
      return url.replaceFirst("/$", "");
    }
  }
}
