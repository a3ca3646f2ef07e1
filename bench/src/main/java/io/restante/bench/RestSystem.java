package io.restante.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The mailboxes of Restante, used over REST with a token. */
public final class RestSystem {
  public static final int BODY_BYTES = 1_024;
  private static final int CHANGERS = 8;
  private static final String JSON = "application/json";
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final AtomicLong IDS = new AtomicLong();

  private final URI server;
  private final String token;
  private final String base64;
  private final boolean sendsKeys;

  RestSystem(URI server, String token) {
    this(server, token, false);
  }

  private RestSystem(URI server, String token, boolean sendsKeys) {
    this.sendsKeys = sendsKeys;
    this.server = server;
    this.token = token;
    byte[] body = new byte[BODY_BYTES];
    new Random(1).nextBytes(body);
    this.base64 = Base64.getEncoder().encodeToString(body);
  }

  /**
   * Creates the mailboxes {@code <prefix>0}, {@code <prefix>1} and so on. Each is large enough for
   * all scenarios.
   */
  public void makeMailboxes(String prefix, int count) {
    try (HttpConnection connection = connect()) {
      for (int i = 0; i < count; i++) {
        connection.expect(
            201,
            "PUT",
            mailbox(prefix + i),
            JSON,
            bytes("{\"maxPendingCount\":10000000,\"maxPendingBytes\":1099511627776}"));
      }
    }
  }

  /** Changes the settings of the mailboxes from {@code first} to {@code end}, exclusively. */
  public void changeMailboxes(String prefix, int first, int end, String json) {
    AtomicInteger next = new AtomicInteger(first);
    Load.times(
        CHANGERS,
        end - first,
        i ->
            new Rest() {
              @Override
              public int work() {
                String path = mailbox(prefix + next.getAndIncrement());
                connection.expect(200, "PUT", path, JSON, bytes(json));
                return 1;
              }
            });
  }

  /** Forwards each of the mailboxes to a queue, with the names of devices. */
  public void forward(String prefix, int count, String queue) {
    byte[] json = bytes("{\"queue\":\"" + queue + "\",\"deviceNames\":true}");
    try (HttpConnection connection = connect()) {
      for (int i = 0; i < count; i++) {
        connection.expect(201, "PUT", mailbox(prefix + i) + "/forward", JSON, json);
      }
    }
  }

  /** Returns this system with an {@code Idempotency-Key} in each POST. */
  RestSystem withKeys() {
    return new RestSystem(server, token, true);
  }

  /** Registers a webhook for each of the mailboxes. */
  void registerWebhooks(String prefix, int count, String url) {
    try (HttpConnection connection = connect()) {
      for (int i = 0; i < count; i++) {
        connection.expect(
            201, "PUT", mailbox(prefix + i) + "/webhook", JSON, bytes("{\"url\":\"" + url + "\"}"));
      }
    }
  }

  /** Returns a client that submits single envelopes to random mailboxes. */
  Client submitter(String prefix, int mailboxes, int seed) {
    Random random = new Random(seed);
    return new Rest() {
      @Override
      public int work() {
        String path = mailbox(prefix + random.nextInt(mailboxes)) + "/envelopes";
        connection.expect(201, "POST", path, JSON, bytes(envelope(null)));
        return 1;
      }
    };
  }

  /** Returns a client that submits requests of a hundred envelopes to random mailboxes. */
  Client batchSubmitter(String prefix, int mailboxes, int seed) {
    Random random = new Random(seed);
    return new Rest() {
      @Override
      public int work() {
        submitToAll(
            connection, Stream.generate(() -> prefix + random.nextInt(mailboxes)).limit(100));
        return 100;
      }
    };
  }

  /**
   * Returns a client that submits envelopes with a request each, pulls them with one request and
   * acknowledges them with another. No other client uses the mailbox.
   */
  public Client life(String mailbox, int envelopes) {
    return new Rest() {
      @Override
      public int work() {
        String path = mailbox(mailbox);
        for (int i = 0; i < envelopes; i++) {
          connection.expect(201, "POST", path + "/envelopes", JSON, bytes(envelope(null)));
        }
        return pullAndAcknowledge(connection, mailbox, envelopes, id -> {});
      }
    };
  }

  /**
   * Pulls one page and acknowledges it. Returns the number of its envelopes.
   *
   * @param received gets the id of each envelope, before the acknowledgement
   */
  public static int pullAndAcknowledge(
      HttpConnection connection, String mailbox, int limit, Consumer<String> received) {
    return pullAndAcknowledge(connection, mailbox, "limit=" + limit, received);
  }

  /** Does the same with the parameters of a query, such as {@code limit=10&waitSeconds=1}. */
  public static int pullAndAcknowledge(
      HttpConnection connection, String mailbox, String query, Consumer<String> received) {
    connection.expect(200, "GET", mailbox(mailbox) + "/envelopes?" + query, null, new byte[0]);
    JsonNode envelopes = parse(connection.body()).path("envelopes");
    List<String> identities = new ArrayList<>();
    envelopes.forEach(envelope -> identities.add(identity(envelope, received)));
    return acknowledge(connection, mailbox, identities);
  }

  /**
   * Reads an envelope of a stream. Returns its identity, for {@link #acknowledge}.
   *
   * @param received gets the id of the envelope
   */
  public static String receive(String envelope, Consumer<String> received) {
    return identity(parse(bytes(envelope)), received);
  }

  private static String identity(JsonNode envelope, Consumer<String> received) {
    String id = envelope.path("messageId").asText();
    received.accept(id);
    return "{\"sender\":\"" + envelope.path("sender").asText() + "\",\"messageId\":\"" + id + "\"}";
  }

  /** Acknowledges envelopes, if there are any. Returns their number. */
  public static int acknowledge(
      HttpConnection connection, String mailbox, List<String> identities) {
    if (!identities.isEmpty()) {
      String items = "{\"items\":[" + String.join(",", identities) + "]}";
      connection.expect(200, "POST", mailbox(mailbox) + "/acknowledgements", JSON, bytes(items));
    }
    return identities.size();
  }

  /** Submits one envelope. */
  public void submit(HttpConnection connection, String mailbox, String id) {
    connection.expect(
        201, "POST", mailbox(mailbox) + "/envelopes", JSON, bytes(envelope(null, id)));
  }

  /** Submits one envelope with more fields, such as {@code "ttlSeconds":60}. */
  public void submit(HttpConnection connection, String mailbox, String id, String fields) {
    String json = "{" + fields + "," + envelope(null, id).substring(1);
    connection.expect(201, "POST", mailbox(mailbox) + "/envelopes", JSON, bytes(json));
  }

  /** Submits an envelope to each of up to a hundred mailboxes, with one request. */
  public void submitToAll(HttpConnection connection, Stream<String> mailboxes) {
    String items =
        mailboxes.map(this::envelope).collect(Collectors.joining(",", "{\"items\":[", "]}"));
    connection.expect(200, "POST", "/restante/v1/domains/main/envelopes", JSON, bytes(items));
    if (new String(connection.body(), StandardCharsets.UTF_8).contains("problem")) {
      throw new IllegalStateException("An item was refused.");
    }
  }

  /** Returns a client that reads the first page of a hundred envelopes. */
  Client puller(String mailbox) {
    return new Rest() {
      @Override
      public int work() {
        connection.expect(200, "GET", mailbox(mailbox) + "/envelopes?limit=100", null, new byte[0]);
        return 1;
      }
    };
  }

  /** Returns a new envelope as JSON. It names the mailbox, unless that is null. */
  public String envelope(String mailbox) {
    return envelope(mailbox, newId());
  }

  private String envelope(String mailbox, String id) {
    return "{"
        + (mailbox == null ? "" : "\"mailbox\":\"" + mailbox + "\",")
        + "\"messageId\":\""
        + id
        + "\",\"body\":\""
        + base64
        + "\"}";
  }

  public static String newId() {
    return "m" + IDS.incrementAndGet();
  }

  /** Returns the path of a mailbox. */
  public static String mailbox(String name) {
    return "/restante/v1/domains/main/mailboxes/" + name;
  }

  private HttpConnection connect() {
    HttpConnection connection = new HttpConnection(server, token);
    return sendsKeys ? connection.withKeys() : connection;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  public static JsonNode parse(byte[] json) {
    try {
      return MAPPER.readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private abstract class Rest implements Client {
    final HttpConnection connection = connect();

    @Override
    public void close() {
      connection.close();
    }
  }
}
