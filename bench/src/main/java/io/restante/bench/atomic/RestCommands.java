package io.restante.bench.atomic;

import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Texts;
import io.restante.bench.queue.RestQueues;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The atomic commands and records of Restante, used over REST with a token. */
public final class RestCommands {

  private static final String DOMAIN = "/restante/v1/domains/main";
  private static final String JSON = "application/json";
  private static final String VALUE = "\"value\":\"" + Texts.random(RestSystem.BODY_BYTES) + "\"";
  private static final byte[] RECORD = Texts.ascii("{" + VALUE + "}");
  private static final byte[] LIMITS =
      Texts.ascii("{\"maxRecords\":100000000,\"maxBytes\":1099511627776}");
  private static final int MAKERS = 16;

  private final URI server;
  private final String token;
  private final RestQueues queues;

  public RestCommands(URI server, String token) {
    this.server = server;
    this.token = token;
    this.queues = new RestQueues(server, token);
  }

  /** Creates the collections {@code <prefix>0}, {@code <prefix>1} and so on. */
  void makeCollections(String prefix, int count) {
    AtomicInteger next = new AtomicInteger();
    Load.times(
        Math.min(count, MAKERS),
        count,
        i -> creator(() -> path(prefix + next.getAndIncrement()), LIMITS));
  }

  /** Returns a client that creates one record with each request. */
  Client writer(Supplier<String> collections, Supplier<String> keys) {
    return creator(() -> path(collections.get()) + "/records/" + keys.get(), RECORD);
  }

  private Client creator(Supplier<String> paths, byte[] body) {
    HttpConnection connection = new HttpConnection(server, token);
    return Client.of(
        () -> {
          connection.expect(201, "PUT", paths.get(), JSON, body);
          return 1;
        },
        connection::close);
  }

  /** Returns a worker that completes each delivery with one atomic command. */
  Client atomicWorker(Assignment work) {
    String members =
        "\"records\":[{\"collection\":\"%s\",\"key\":\"%s\",%s}],\"messages\":[{\"queue\":\"%s\","
            .formatted(work.collection(), work.key(), VALUE, work.output());
    return commandWorker(work.input(), () -> members + RestQueues.newMessage() + "}]");
  }

  /** Returns a worker that completes each delivery with three requests. Its record must exist. */
  Client separateWorker(Assignment work) {
    String record = path(work.collection()) + "/records/" + work.key();
    return worker(
        work.input(),
        (connection, delivery) -> {
          connection.expect(200, "PUT", record, JSON, RECORD);
          queues.open(connection, work.output()).enqueue();
          queues.open(connection, work.input()).acknowledge(List.of(delivery));
        });
  }

  /** Returns a worker whose atomic commands have an acknowledgement and the given members. */
  Client commandWorker(String queue, Supplier<String> members) {
    String start = "{\"acks\":[{\"queue\":\"" + queue + "\",\"token\":\"";
    return worker(
        queue,
        (connection, delivery) -> {
          String command = start + delivery + "\"}]," + members.get() + "}";
          connection.expect(200, "POST", DOMAIN + "/commands", JSON, Texts.ascii(command));
        });
  }

  private Client worker(String queue, BiConsumer<HttpConnection, String> completion) {
    HttpConnection connection = new HttpConnection(server, token);
    RestQueues.Session input = queues.open(connection, queue);
    return Client.of(
        () -> {
          List<String> deliveries = input.take(1, "");
          if (deliveries.isEmpty()) {
            return Client.NOTHING_LEFT;
          }
          completion.accept(connection, deliveries.get(0));
          return 1;
        },
        connection::close);
  }

  private static String path(String collection) {
    return DOMAIN + "/collections/" + collection;
  }
}
