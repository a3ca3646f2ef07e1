package io.restante.bench.step;

import io.restante.bench.Load;
import io.restante.server.WildFlyServer;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** A server with the application, and a client that takes the replies. */
final class StepSystem {
  static final String ARTEMIS = "artemis";

  private static final int BODY_BYTES = 1_024;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** How long the client waits for a reply that must not come. */
  private static final long LAST_LOOK_MILLIS = 20;

  /** Longer than each time for which Restante gathers commits, or remembers the rate of an MDB. */
  private static final Duration IDLE_TIME = Duration.ofMillis(350);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI application;
  private final ConnectionFactory clients;
  private final String name;
  private final boolean isArtemis;

  /**
   * A load.
   *
   * @param unit one of {@link StepDatabases#UNITS}
   * @param source the destination of its first MDB
   * @param workMillis how long a step waits after its send
   * @param goal the least ratio to Artemis, or 0 if it has none
   */
  record Case(String name, String unit, String source, int workMillis, double goal) {
    boolean usesTopics() {
      return source.equals("events");
    }
  }

  StepSystem(
      WildFlyServer server, StepDatabases databases, ConnectionFactory clients, String name) {
    this.application = StepArchive.deployOn(server, databases, name.equals(ARTEMIS));
    this.clients = clients;
    this.name = name;
    this.isArtemis = name.equals(ARTEMIS);
  }

  String name() {
    return name;
  }

  /** Creates the topic of the replies, and its subscription. */
  void subscribe() {
    call("create");
    try (JMSContext jms = clients.createContext()) {
      replies(jms, true).close();
    }
  }

  /** Returns the id of the last row so far. */
  long lastRow(Case load) {
    return call("last-row?unit=" + load.unit());
  }

  /** Sends the messages of a round. */
  void prepare(Case load, int messages) {
    call("prepare" + query(load, messages));
  }

  /** Returns the milliseconds in which one message passes the chain, after that has been idle. */
  double latency(Case load) {
    LockSupport.parkNanos(IDLE_TIME.toNanos());
    return call("send-and-run" + query(load, 1)) / 1e6;
  }

  private static String query(Case load, int messages) {
    return "?unit=%s&source=%s&messages=%d&work=%d&bytes=%d"
        .formatted(load.unit(), load.source(), messages, load.workMillis(), BODY_BYTES);
  }

  /** Runs the prepared round. */
  Load run(int messages) {
    return new Load(messages * 1e9 / call("run"), messages, null);
  }

  /** Takes the replies of a round. Fails unless each message has left one reply and two rows. */
  void verify(Case load, int messages, long lastRow) {
    int replies = 0;
    try (JMSContext jms = clients.createContext(JMSContext.DUPS_OK_ACKNOWLEDGE);
        JMSConsumer consumer = replies(jms, load.usesTopics())) {
      while (consumer.receive(replies < messages ? TIMEOUT.toMillis() : LAST_LOOK_MILLIS) != null) {
        replies++;
      }
    }
    long rows = call("rows?unit=" + load.unit() + "&after=" + lastRow);
    if (replies != messages || rows != 2L * messages) {
      throw new IllegalStateException(
          "%d messages have left %d rows and %d replies.".formatted(messages, rows, replies));
    }
  }

  private JMSConsumer replies(JMSContext jms, boolean ofTopic) {
    return ofTopic
        ? jms.createSharedDurableConsumer(
            jms.createTopic((isArtemis ? "jms.topic." : "") + "bench.results"), "bench")
        : jms.createConsumer(jms.createQueue((isArtemis ? "jms.queue." : "") + "bench.replies"));
  }

  private long call(String path) {
    try {
      HttpResponse<String> answer =
          http.send(
              HttpRequest.newBuilder(application.resolve(path)).timeout(TIMEOUT).build(),
              HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IllegalStateException(path + " has failed: " + answer.body());
      }
      return Long.parseLong(answer.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
