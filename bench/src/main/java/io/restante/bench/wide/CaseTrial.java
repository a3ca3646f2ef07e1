package io.restante.bench.wide;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.ListPages;
import io.restante.bench.Load;
import io.restante.bench.PeerProcess;
import io.restante.bench.RestSystem;
import io.restante.bench.Servers;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * One run of a case, with one size and on one build. It has its own domain.
 *
 * <p>A path of a request is in this domain, unless it begins with a slash. A body is a map. A
 * request fails unless its status is 2xx.
 */
final class CaseTrial implements AutoCloseable {
  static final int BATCH = 100;

  /** The size of the inputs, in percent of the sizes in {@link Cases}. */
  static final int SCALE = BenchForm.number("bench.scale", 100);

  static final int SEED = BenchForm.number("bench.seed", 1);

  /** The time limit of a trial, with the time to store its input. */
  static final Duration LIMIT = Duration.ofMinutes(2L * Math.max(1, SCALE / 100));

  private static final int CLIENTS = 8;
  private static final Duration POLL = Duration.ofMillis(50);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final AtomicInteger DOMAINS = new AtomicInteger();

  private final MeasuredBuild build;
  private final int size;
  private final Path directory;
  private final String domain = "wide" + DOMAINS.incrementAndGet();
  private final Random random = new Random(SEED);
  private final Queue<HttpConnection> idle = new ConcurrentLinkedQueue<>();
  private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
  private volatile boolean isClosed;
  private ItemCost cost;

  CaseTrial(MeasuredBuild build, int size, Path directory) {
    this.build = build;
    this.size = size;
    this.directory = directory;
  }

  ItemCost run(WideCase measured) {
    put("/domains/" + domain, Map.of());
    measured.steps().accept(this);
    return Objects.requireNonNull(cost, "The case has timed nothing.");
  }

  /** Measures an operation that handles each item of the input. */
  void time(Runnable operation) {
    time(size, operation);
  }

  void time(int items, Runnable operation) {
    cost = build.meter().measure(items, operation);
  }

  /** Measures a request for each item of the input, from several clients. */
  void timeEach(IntConsumer request) {
    time(() -> each(request));
  }

  int size() {
    return size;
  }

  String domain() {
    return domain;
  }

  MeasuredBuild build() {
    return build;
  }

  Servers servers() {
    return build.servers();
  }

  /** Returns the URL of the API. */
  String url() {
    return servers().wildFly().rootUri().resolve("/restante/v1").toString();
  }

  /** Returns a path for a file of this trial. */
  Path file(String name) {
    return directory.resolve(domain + "-" + name);
  }

  /** Returns a random number from 0 to {@code bound}, exclusively. */
  int random(int bound) {
    return random.nextInt(bound);
  }

  /** Returns a random text of 1 KiB, which is also base64. */
  String text() {
    byte[] bytes = new byte[RestSystem.BODY_BYTES / 4 * 3];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** Closes a resource at the end of the trial, also after a failure. */
  <T extends AutoCloseable> T open(T resource) {
    opened.push(resource);
    return resource;
  }

  JsonNode get(String path) {
    return call("GET", path, null, Map.of());
  }

  JsonNode put(String path, Map<String, ?> body) {
    return call("PUT", path, body, Map.of());
  }

  JsonNode post(String path, Map<String, ?> body) {
    return call("POST", path, body, Map.of());
  }

  void delete(String path) {
    call("DELETE", path, null, Map.of());
  }

  boolean exists(String path) {
    return send("GET", absolute(path), null, Map.of()).status() != 404;
  }

  JsonNode call(String method, String path, Map<String, ?> body, Map<String, String> headers) {
    return RestSystem.parse(send(method, absolute(path), body, headers).orThrow(path));
  }

  /** Calls a path of the server that is not in the API. */
  void visit(String path) {
    send("GET", path, null, Map.of()).orThrow(path);
  }

  private String absolute(String path) {
    return "/restante/v1" + (path.startsWith("/") ? "" : "/domains/" + domain + "/") + path;
  }

  private Answer send(
      String method, String path, Map<String, ?> body, Map<String, String> headers) {
    requireOpen();
    HttpConnection connection = idle.poll();
    if (connection == null) {
      connection = open(new HttpConnection(servers().wildFly().rootUri(), servers().token()));
    }
    connection.useHeaders(headers);
    int status =
        body == null
            ? connection.request(method, path, null, new byte[0])
            : connection.request(method, path, "application/json", json(body).getBytes(UTF_8));
    Answer answer = new Answer(status, connection.body());
    idle.add(connection);
    return answer;
  }

  private record Answer(int status, byte[] body) {
    byte[] orThrow(String path) {
      if (status / 100 != 2) {
        throw new IllegalStateException(
            "%s answered %d: %s".formatted(path, status, new String(body, UTF_8)));
      }
      return body;
    }
  }

  /** Makes each item of the input, and passes them on in batches. */
  <T> void batches(IntFunction<T> item, Consumer<List<T>> batch) {
    for (int first = 0; first < size; first += BATCH) {
      batch.accept(IntStream.range(first, Math.min(size, first + BATCH)).mapToObj(item).toList());
    }
  }

  /** Posts each item of the input to a route for batches. */
  void postAll(String path, IntFunction<Map<String, ?>> item) {
    batches(
        item,
        items -> {
          JsonNode problem = post(path, Map.of("items", items)).findValue("problem");
          if (problem != null) {
            throw new IllegalStateException(path + " has refused an item: " + problem);
          }
        });
  }

  /** Does the work for each item of the input, in several threads. */
  void each(IntConsumer work) {
    AtomicInteger next = new AtomicInteger();
    Client client =
        Client.of(
            () -> {
              work.accept(next.getAndIncrement());
              return 1;
            },
            () -> {});
    Load.times(CLIENTS, size, _ -> client);
  }

  /** Reads all pages of a list. Returns the number of items in this field. */
  int count(String path, String field) {
    return ListPages.count(this::get, path, field);
  }

  /** Repeats a request until its response has no {@code hasMore}. */
  void postUntilDone(String path, Map<String, ?> body) {
    boolean hasMore = true;
    while (hasMore) {
      hasMore = post(path, body).path("hasMore").asBoolean();
    }
  }

  void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      requireOpen();
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Waits until a counter of a resource has this value. */
  void await(String path, String counter, int value) {
    await(() -> get(path).required(counter).asInt() == value);
  }

  /** Fails unless a counter of a resource has this value. */
  void expect(String path, String counter, int value) {
    expect(value, get(path).required(counter).asInt());
  }

  /** Fails unless an operation has handled the expected number of items. */
  static void expect(long expected, long actual) {
    if (actual != expected) {
      throw new IllegalStateException("Expected " + expected + " items, but got " + actual + ".");
    }
  }

  /** Runs a program with the address and the token of the server. Returns its output. */
  Path execute(List<String> command) {
    ProcessBuilder program = new ProcessBuilder(command);
    program.environment().put("RESTANTE_URL", url());
    program.environment().put("RESTANTE_TOKEN", servers().token());
    Path output = file("output.log");
    open(PeerProcess.start(command.getFirst(), output, program)).awaitEnd(LIMIT);
    return output;
  }

  static String json(Object value) {
    try {
      return JSON.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the fields of both maps. Those of the second one take precedence. */
  static Map<String, ?> merge(Map<String, ?> first, Map<String, ?> second) {
    Map<String, Object> both = new HashMap<>(first);
    both.putAll(second);
    return both;
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("The trial has ended.");
    }
  }

  /** Closes all resources. This also ends the threads of a trial that has timed out. */
  @Override
  public void close() {
    isClosed = true;
    for (AutoCloseable resource : opened) {
      try {
        resource.close();
      } catch (Exception e) {
        System.out.println("[bench] Cannot close a resource of " + domain + ": " + e);
      }
    }
  }
}
