package io.restante.test.client.outbox;

import io.restante.client.RestanteClient;
import io.restante.client.database.DatabaseException;
import io.restante.client.database.Sql;
import io.restante.client.error.RestanteClientException;
import io.restante.client.monitor.ClientListener;
import io.restante.client.outbox.Outbox;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An application that sends until it is killed, and prints its progress. It publishes events
 * together with rows of {@code orders}, and sends messages in transactions of the outbox. An id is
 * the name of the process and a number.
 */
record SendingProcess(String name, String domain, ApplicationDatabase database, Outbox outbox) {
  static final String TARGET = "orders";
  static final Duration LEASE = Duration.ofSeconds(1);

  private interface Send {
    void run(String id) throws SQLException;
  }

  public static void main(String[] args) throws Exception {
    ClientListener transfers =
        new ClientListener() {
          @Override
          public void requestCompleted(
              String route, Duration duration, RestanteClientException failure) {
            print(failure == null ? "transferred" : "unavailable", args[0]);
          }
        };
    RestanteClient client =
        RestanteClient.builder()
            .endpoint(args[1])
            .token(() -> System.getenv("TOKEN"))
            .listener(transfers)
            .build();
    ApplicationDatabase database = new ApplicationDatabase(System.getenv("DATABASE"));
    SendingProcess process =
        new SendingProcess(
            args[0], args[2], database, database.outbox(client).leaseDuration(LEASE).start());
    process.repeat(process::placeOrder);
    process.repeat(process::sendMessage);
    print("started", args[0]);
    // The input ends if the JVM of the test dies.
    System.exit(System.in.read());
  }

  private void repeat(Send send) {
    AtomicInteger number = new AtomicInteger();
    Runnable next =
        () -> {
          try {
            send.run(name + '-' + number.incrementAndGet());
          } catch (SQLException | DatabaseException failure) {
            print("failed", name);
          }
        };
    var unused =
        Executors.newSingleThreadScheduledExecutor()
            .scheduleWithFixedDelay(next, 0, 10, TimeUnit.MILLISECONDS);
  }

  private void placeOrder(String id) throws SQLException {
    try (Connection connection = database.begin()) {
      new Sql(connection).update("INSERT INTO orders VALUES (?)", id);
      outbox.send(
          connection, OutgoingEvent.of(new TopicAddress(domain, TARGET), id, "placed", null, "1"));
      if (id.endsWith("3")) {
        connection.rollback();
      } else {
        connection.commit();
        print("event", id);
      }
    }
  }

  private void sendMessage(String id) {
    outbox.send(OutgoingMessage.of(new QueueAddress(domain, TARGET), id, "1"));
    print("message", id);
  }

  /** One write keeps the lines of two processes apart. */
  private static void print(String kind, String value) {
    System.out.print(kind + ' ' + value + '\n');
  }
}
