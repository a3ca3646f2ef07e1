package io.restante.bench.schedule;

import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Texts;
import io.restante.bench.queue.RestQueues;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;

/** The schedules of Restante and the consumers of their messages, over REST. */
public final class RestSchedules {
  private static final String SCHEDULES = "/restante/v1/domains/main/schedules/";
  private static final String PAYLOAD = Texts.random(RestSystem.BODY_BYTES);
  private static final int MAKERS = 16;

  private final URI server;
  private final String token;

  public RestSchedules(URI server, String token) {
    this.server = server;
    this.token = token;
  }

  void make(ScheduleSet set, Duration period) {
    AtomicInteger next = new AtomicInteger();
    Load.times(
        MAKERS,
        set.schedules(),
        i -> {
          HttpConnection connection = new HttpConnection(server, token);
          return Client.of(
              () -> {
                int number = next.getAndIncrement();
                String body =
                    "{\"every\":\"%s\",\"send\":{\"queue\":\"%s\",\"payload\":\"%s\"}}"
                        .formatted(period, set.queue(number), PAYLOAD);
                connection.expect(
                    201,
                    "PUT",
                    SCHEDULES + set.prefix() + number,
                    "application/json",
                    Texts.ascii(body));
                return 1;
              },
              connection::close);
        });
  }

  void delete(ScheduleSet set) {
    try (HttpConnection connection = new HttpConnection(server, token)) {
      for (int i = 0; i < set.schedules(); i++) {
        connection.expect(204, "DELETE", SCHEDULES + set.prefix() + i, null, new byte[0]);
      }
    }
  }

  /**
   * Returns a waiting consumer. It records the milliseconds from the planned instant of each
   * message.
   */
  Client consumer(String queue, Histogram delays) {
    RestQueues.Session session =
        new RestQueues(server, token).open(new HttpConnection(server, token), queue);
    return Client.of(
        () -> {
          List<String> tokens = session.take(100, ",\"waitSeconds\":5");
          Instant now = Clock.systemUTC().instant();
          for (String id : session.receivedIds()) {
            Instant dueAt = Instant.parse(id.substring(id.indexOf('@') + 1));
            delays.recordValue(Duration.between(dueAt, now).toMillis());
          }
          if (!tokens.isEmpty()) {
            session.acknowledge(tokens);
          }
          return tokens.size();
        },
        session::close);
  }
}
