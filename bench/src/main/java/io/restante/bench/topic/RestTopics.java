package io.restante.bench.topic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The topics of Restante, used over REST with a token. Parameters named {@code more} are further
 * JSON fields, each after a comma.
 */
public final class RestTopics {
  /** The clients that publish batches. With more of them, too many events would wait. */
  static final int BATCHERS = 8;

  private static final String DOMAIN = "/restante/v1/domains/main";
  private static final String JSON = "application/json";
  private static final int LONG_LEASE_SECONDS = 43_200;
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final AtomicLong IDS = new AtomicLong();

  private final URI server;
  private final String token;

  /** A consumer group. */
  record Group(String topic, String name) {
    private String path() {
      return RestTopics.path(topic) + "/groups/" + name;
    }
  }

  public RestTopics(URI server, String token) {
    this.server = server;
    this.token = token;
  }

  /** Creates a topic with limits that are high enough for all scenarios. Returns its name. */
  String newTopic() {
    String topic = "topic-" + IDS.incrementAndGet();
    try (Session session = open()) {
      session.send(
          201,
          "PUT",
          path(topic),
          "\"maxEvents\":1000000000,\"maxBytes\":1099511627776,\"maxGroups\":100000");
    }
    return topic;
  }

  /** Creates a group with the largest window. */
  Group newGroup(String topic, String more) {
    return newGroups(topic, 1, more).get(0);
  }

  /** Creates groups with the largest window, one after another, because each locks the topic. */
  List<Group> newGroups(String topic, int count, String more) {
    String settings = "\"maxWindow\":100000,\"maxLeaseSeconds\":" + LONG_LEASE_SECONDS + more;
    List<Group> groups = new ArrayList<>();
    try (Session session = open()) {
      while (groups.size() < count) {
        Group group = new Group(topic, "group-" + IDS.incrementAndGet());
        session.send(201, "PUT", group.path(), settings);
        groups.add(group);
      }
    }
    return groups;
  }

  /** Creates a topic, and publishes events in full batches. Returns its name. */
  String filled(int events) {
    String topic = newTopic();
    Load.times(BATCHERS, events / TopicBench.PAGE, i -> batchPublisher(topic));
    return topic;
  }

  /** Returns a client that publishes one event with each request. */
  Client publisher(String topic) {
    return publisher(topic, () -> "");
  }

  Client publisher(String topic, Supplier<String> more) {
    return client(
        session -> {
          session.publish(topic, more.get());
          return 1;
        });
  }

  /** Returns a client that publishes a hundred events with each request. */
  Client batchPublisher(String topic) {
    return client(
        session -> {
          StringBuilder items = new StringBuilder(120_000).append("\"items\":[");
          for (int i = 0; i < TopicBench.PAGE; i++) {
            items.append(i == 0 ? "{" : ",{").append("\"topic\":\"").append(topic).append("\",");
            items.append(event()).append('}');
          }
          session.send(200, "POST", DOMAIN + "/events", items.append(']').toString());
          for (JsonNode item : session.answer().path("items")) {
            if (item.path("status").asInt() != 201) {
              throw new IllegalStateException("An event was refused: " + item);
            }
          }
          return TopicBench.PAGE;
        });
  }

  /**
   * Returns a client that reads pages of a hundred events. It begins with the first event, and does
   * so again after the last one.
   */
  Client reader(String topic) {
    String events = path(topic) + "/events?limit=" + TopicBench.PAGE + "&after=";
    AtomicLong position = new AtomicLong();
    return client(
        session -> {
          JsonNode page = session.get(events + position);
          for (JsonNode event : page.path("events")) {
            requireWhole(event);
            position.set(event.path("position").asLong());
          }
          if (!page.path("hasMore").asBoolean()) {
            position.set(0);
          }
          return page.path("events").size();
        });
  }

  /** Returns a client that receives and acknowledges pages until the group delivers no more. */
  Client consumer(Group group, int page) {
    return client(
        session -> {
          int received = session.receive(group, page, "").size();
          if (received == 0) {
            return Client.NOTHING_LEFT;
          }
          session.acknowledgePage(group, received);
          return received;
        });
  }

  /** Returns a client that repeats the work on a connection of its own. */
  Client client(ToIntFunction<Session> work) {
    Session session = open();
    return Client.of(() -> work.applyAsInt(session), session::close);
  }

  Session open() {
    return new Session();
  }

  static String key(String key) {
    return ",\"key\":\"" + key + "\"";
  }

  private static String event() {
    return "\"eventId\":\"e"
        + IDS.incrementAndGet()
        + "\",\"type\":\"bench\",\"payload\":\""
        + TopicBench.PAYLOAD
        + "\"";
  }

  private static void requireWhole(JsonNode event) {
    if (event.path("payload").asText().length() != TopicBench.PAYLOAD.length()) {
      throw new IllegalStateException("A payload was cut.");
    }
  }

  private static String path(String topic) {
    return DOMAIN + "/topics/" + topic;
  }

  /** A connection to the server. Not thread-safe. */
  final class Session implements AutoCloseable {
    private final HttpConnection connection = new HttpConnection(server, token);
    private String pageToken;

    void publish(String topic, String more) {
      send(201, "POST", path(topic) + "/events", event() + more);
    }

    /** Receives events. Returns their tokens. */
    List<String> receive(Group group, int limit, String more) {
      send(200, "POST", group.path() + "/receive", "\"maxEvents\":" + limit + more);
      JsonNode answer = answer();
      pageToken = answer.path("pageToken").asText();
      JsonNode deliveries = answer.path("deliveries");
      deliveries.forEach(RestTopics::requireWhole);
      return deliveries.findValuesAsText("token");
    }

    /** Leases the next event for longer than the benchmark takes. */
    void hold(Group group) {
      receive(group, 1, ",\"leaseSeconds\":" + LONG_LEASE_SECONDS);
    }

    void acknowledge(Group group, List<String> tokens) {
      String items =
          tokens.stream()
              .map(lease -> "{\"token\":\"" + lease + "\"}")
              .collect(Collectors.joining(",", "\"items\":[", "]"));
      send(200, "POST", group.path() + "/deliveries/ack", items);
      if (Collections.frequency(answer().findValuesAsText("result"), "ACKED") != tokens.size()) {
        throw new IllegalStateException("Not all events were acknowledged: " + answer());
      }
    }

    /** Acknowledges all events of the last receive with their common token. */
    void acknowledgePage(Group group, int events) {
      send(200, "POST", group.path() + "/deliveries/ack", "\"pageToken\":\"" + pageToken + "\"");
      if (answer().path("settled").asInt() != events) {
        throw new IllegalStateException("Not all events were acknowledged: " + answer());
      }
    }

    JsonNode state(Group group) {
      return get(group.path());
    }

    private JsonNode get(String path) {
      connection.expect(200, "GET", path, null, new byte[0]);
      return answer();
    }

    private void send(int status, String method, String path, String fields) {
      connection.expect(status, method, path, JSON, Texts.ascii("{" + fields + "}"));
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
}
