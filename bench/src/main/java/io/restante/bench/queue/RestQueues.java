package io.restante.bench.queue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The queues of Restante, used over REST with a token. */
public final class RestQueues implements QueueSystem {
  private static final String DOMAINS = "/restante/v1/domains/";
  private static final String JSON = "application/json";
  private static final String BLOCKED = "blocked";
  private static final int MAKERS = 16;
  private static final int LONG_LEASE_SECONDS = 43_200;
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final AtomicLong IDS = new AtomicLong();

  /** Limits that are high enough for all scenarios. */
  private static final String LIMITS =
      "\"maxStoredMessages\":100000000,\"maxStoredBytes\":1099511627776,"
          + "\"maxInFlightMessages\":100000,\"maxInFlightBytes\":1073741824,"
          + "\"maxLeaseSeconds\":"
          + LONG_LEASE_SECONDS;

  private final URI server;
  private final String token;
  private final String domain;
  private final boolean sendsKeys;

  public RestQueues(URI server, String token) {
    this(server, token, "main", false);
  }

  private RestQueues(URI server, String token, String domain, boolean sendsKeys) {
    this.sendsKeys = sendsKeys;
    this.server = server;
    this.token = token;
    this.domain = domain;
  }

  /** Creates another domain, and returns its queues. */
  public RestQueues inNewDomain(String name) {
    try (HttpConnection connection = connect()) {
      connection.expect(201, "PUT", DOMAINS + name, JSON, Texts.ascii("{}"));
    }
    return new RestQueues(server, token, name, sendsKeys);
  }

  /** Returns these queues with an {@code Idempotency-Key} in each POST. */
  public RestQueues withKeys() {
    return new RestQueues(server, token, domain, true);
  }

  public HttpConnection connect() {
    HttpConnection connection = new HttpConnection(server, token);
    return sendsKeys ? connection.withKeys() : connection;
  }

  /** Creates a queue without ordering keys. */
  public void make(String queue) {
    make(queue, "COMPETING");
  }

  /** Creates a queue with strict order for each ordering key. */
  public void makeStrict(String queue) {
    make(queue, "STRICT_PER_KEY");
  }

  /** Creates the queues {@code <prefix>0}, {@code <prefix>1} and so on, without ordering keys. */
  public void make(String prefix, int count) {
    AtomicInteger next = new AtomicInteger();
    Load.closed(Math.min(count, MAKERS), Duration.ofHours(1), i -> maker(prefix, count, next));
  }

  private Client maker(String prefix, int count, AtomicInteger next) {
    HttpConnection connection = connect();
    return new Client() {
      @Override
      public int work() {
        int number = next.getAndIncrement();
        if (number >= count) {
          return NOTHING_LEFT;
        }
        make(connection, prefix + number, "COMPETING");
        return 1;
      }

      @Override
      public void close() {
        connection.close();
      }
    };
  }

  private void make(String queue, String ordering) {
    try (HttpConnection connection = connect()) {
      make(connection, queue, ordering);
    }
  }

  private void make(HttpConnection connection, String queue, String ordering) {
    connection.expect(
        201,
        "PUT",
        path(queue),
        JSON,
        Texts.ascii("{" + LIMITS + ",\"ordering\":\"" + ordering + "\"}"));
  }

  @Override
  public QueueSession open(String queue) {
    return new Session(queue, () -> "");
  }

  /** Opens a queue on a connection that the caller also uses for other requests. */
  public Session open(HttpConnection connection, String queue) {
    return new Session(connection, queue, () -> "");
  }

  /** Sends messages to a queue. Their number is a multiple of a hundred. */
  public void fill(String queue, int messages) {
    Load.times(4, messages / BATCH, i -> batchEnqueuer(queue));
  }

  /** Waits until all acknowledgements of a queue are committed. Fails if messages remain. */
  public void awaitEmpty(String queue) {
    try (Session session = open(connect(), queue)) {
      long start = System.nanoTime();
      while (session.stored() > 0) {
        if (System.nanoTime() - start > QueueClient.TIMEOUT.toNanos()) {
          throw new IllegalStateException(
              "Restante still has " + session.stored() + " messages that were acknowledged.");
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
      }
    }
  }

  /** Opens a connection that acknowledges each delivery in the request of the next receive. */
  public QueueSession openWithAcks(String queue) {
    return openWithAcks(queue, () -> "");
  }

  /**
   * Opens the same kind of connection, whose receives have further JSON fields, each after a comma.
   */
  public QueueSession openWithAcks(String queue, Supplier<String> terms) {
    Session session = new Session(queue, () -> "");
    return new QueueSession() {
      private List<String> received = List.of();

      @Override
      public void enqueue() {
        session.enqueue();
      }

      @Override
      public int receiveAndAck(int limit) {
        received = session.take(limit, terms.get(), received);
        return received.size();
      }

      @Override
      public void close() {
        if (!received.isEmpty()) {
          session.acknowledge(received);
        }
        session.close();
      }
    };
  }

  /**
   * Opens a connection that stores each message in a random one of the queues {@code <prefix>0},
   * {@code <prefix>1} and so on, and then receives from the same queue.
   */
  public QueueSession openAny(String prefix, int queues, long seed) {
    Random random = new Random(seed);
    HttpConnection connection = connect();
    return new QueueSession() {
      private Session session;

      @Override
      public void enqueue() {
        session = new Session(connection, prefix + random.nextInt(queues), () -> "");
        session.enqueue();
      }

      @Override
      public int receiveAndAck(int limit) {
        return session.receiveAndAck(limit);
      }

      @Override
      public void close() {
        connection.close();
      }
    };
  }

  /**
   * Opens a connection to a queue with strict order. Each message has a random ordering key.
   *
   * @param keys the number of ordering keys
   */
  QueueSession openStrict(String queue, int keys, int seed) {
    Random random = new Random(seed);
    return new Session(queue, () -> orderingKey("k" + random.nextInt(keys)));
  }

  /** Returns a client that sends requests of a hundred messages, which are ready at once. */
  public Client batchEnqueuer(String queue) {
    return batchEnqueuer(queue, "");
  }

  /** Returns a client that sends requests of a hundred messages, which are ready after a day. */
  Client scheduler(String queue) {
    Instant tomorrow = Clock.systemUTC().instant().plus(Duration.ofDays(1));
    return batchEnqueuer(queue, ",\"notBefore\":\"" + tomorrow + "\"");
  }

  /**
   * Returns a client that sends requests of a hundred messages, which all have the same ordering
   * key.
   */
  Client blocker(String queue) {
    return batchEnqueuer(queue, orderingKey(BLOCKED));
  }

  /**
   * Stores the first message of this ordering key, and leases it for longer than the benchmark
   * takes. So the later messages with this key cannot be delivered.
   */
  void block(String queue) {
    try (Session session = new Session(queue, () -> orderingKey(BLOCKED))) {
      session.enqueue();
      session.take(1, ",\"leaseSeconds\":" + LONG_LEASE_SECONDS);
    }
  }

  /** Returns the same kind of client, whose messages have more fields, each after a comma. */
  Client batchEnqueuer(String queue, String more) {
    Session session = new Session(queue, () -> more);
    return Client.of(() -> session.enqueueBatch(BATCH, i -> queue), session::close);
  }

  /** Returns a client that sends a hundred messages, and then receives and acknowledges as many. */
  public Client pageLife(String queue) {
    Session session = new Session(queue, () -> "");
    return Client.of(
        () -> {
          session.enqueueBatch(BATCH, i -> queue);
          return QueueClient.receiveAll(BATCH, session::receiveAndAck);
        },
        session::close);
  }

  /**
   * Returns a client that sends a message to the queues {@code <prefix>0}, {@code <prefix>1} and so
   * on, in one request. It counts as one message.
   */
  public Client copier(String prefix, int queues) {
    Session session = new Session(prefix + 0, () -> "");
    return Client.of(() -> session.enqueueBatch(queues, i -> prefix + i) / queues, session::close);
  }

  private static String orderingKey(String key) {
    return ",\"orderingKey\":\"" + key + "\"";
  }

  public String path(String queue) {
    return DOMAINS + domain + "/queues/" + queue;
  }

  /** Returns the JSON fields of a message with a new id. */
  public static String newMessage() {
    return "\"messageId\":\"m" + IDS.incrementAndGet() + "\",\"payload\":\"" + TEXT + "\"";
  }

  /** The requests to one queue on one connection. */
  public final class Session implements QueueSession {
    private final HttpConnection connection;
    private final String path;
    private final String messages;
    private final String receive;
    private final String acknowledge;
    private final Supplier<String> more;

    Session(String queue, Supplier<String> more) {
      this(connect(), queue, more);
    }

    Session(HttpConnection connection, String queue, Supplier<String> more) {
      this.connection = connection;
      this.path = path(queue);
      this.messages = path + "/messages";
      this.receive = path + "/receive";
      this.acknowledge = path + "/deliveries/ack";
      this.more = more;
    }

    @Override
    public void enqueue() {
      connection.expect(201, "POST", messages, JSON, Texts.ascii("{" + message() + "}"));
    }

    int enqueueBatch(int count, IntFunction<String> queues) {
      StringBuilder items = new StringBuilder(1_200 * count).append("{\"items\":[");
      for (int i = 0; i < count; i++) {
        items
            .append(i == 0 ? "{" : ",{")
            .append("\"queue\":\"")
            .append(queues.apply(i))
            .append("\",");
        items.append(message()).append('}');
      }
      connection.expect(
          200,
          "POST",
          DOMAINS + domain + "/messages",
          JSON,
          Texts.ascii(items.append("]}").toString()));
      for (JsonNode item : answer().path("items")) {
        if (item.path("status").asInt() != 201) {
          throw new IllegalStateException("An item was refused: " + item);
        }
      }
      return count;
    }

    private String message() {
      return newMessage() + more.get();
    }

    @Override
    public int receiveAndAck(int limit) {
      List<String> tokens = take(limit, "");
      if (!tokens.isEmpty()) {
        acknowledge(tokens);
      }
      return tokens.size();
    }

    /** Acknowledges deliveries and receives messages. Returns their tokens. */
    List<String> take(int limit, String terms, List<String> acks) {
      if (acks.isEmpty()) {
        return take(limit, terms);
      }
      List<String> tokens =
          take(limit, terms + ",\"ack\":[\"" + String.join("\",\"", acks) + "\"]");
      expectAcknowledged("acks", acks.size());
      return tokens;
    }

    /** Receives messages. Returns their tokens. */
    public List<String> take(int limit, String terms) {
      connection.expect(
          200, "POST", receive, JSON, Texts.ascii("{\"maxMessages\":" + limit + terms + "}"));
      List<String> tokens = new ArrayList<>(limit);
      for (JsonNode delivery : answer().path("deliveries")) {
        if (delivery.path("payload").asText().length() != TEXT.length()) {
          throw new IllegalStateException("A body was cut.");
        }
        tokens.add(delivery.path("token").asText());
      }
      return tokens;
    }

    /** Returns the ids of the messages that the last request has received. */
    public List<String> receivedIds() {
      return answer().findValuesAsText("messageId");
    }

    /** Returns the fairness keys of the messages that the last request has received. */
    List<String> receivedKeys() {
      return answer().findValuesAsText("fairnessKey");
    }

    public void acknowledge(List<String> tokens) {
      String items =
          tokens.stream()
              .map(lease -> "{\"token\":\"" + lease + "\"}")
              .collect(Collectors.joining(",", "{\"items\":[", "]}"));
      connection.expect(200, "POST", acknowledge, JSON, Texts.ascii(items));
      expectAcknowledged("items", tokens.size());
    }

    private void expectAcknowledged(String field, int count) {
      int acknowledged = 0;
      for (JsonNode item : answer().path(field)) {
        acknowledged += item.path("result").asText().equals("ACKED") ? 1 : 0;
      }
      if (acknowledged != count) {
        throw new IllegalStateException("Not all messages were acknowledged: " + answer());
      }
    }

    /** Returns the number of messages that are not finished. */
    public long stored() {
      connection.expect(200, "GET", path, null, new byte[0]);
      return answer().required("storedMessages").asLong();
    }

    private JsonNode answer() {
      try {
        return MAPPER.readTree(connection.body());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() {
      connection.close();
    }
  }

  /** Returns a session whose messages have more fields, each with a comma before it. */
  Session openWith(String queue, Supplier<String> fields) {
    return new Session(queue, fields);
  }
}
