package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.commit.Step;
import io.restante.test.commit.Steps;
import io.restante.test.harness.Reply;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.QueueModelIT.Extra;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Random operations on a queue and on its model. Each compares the results. */
class ModelRun {
  /** The largest body in bytes. */
  static final int LARGEST = 70;

  /** The bytes of a body besides its letters: two quotes, and the length of the headers. */
  static final int FRAME = 6;

  static final Duration LEASE = Duration.ofSeconds(10);
  static final List<String> KEYS = List.of("a", "b", "c");

  static final List<String> MORE_KEYS = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j");
  static final List<String> TENANTS = List.of("", "x", "y", "z");

  /** A delivery, which the test may settle too late, with the number of its lease in the model. */
  record Held(Given delivery, int lease) {}

  final Steps application;

  final RestQueue queue;
  final ModelQueue model;
  final Random random;
  private final boolean subqueues;
  private final boolean atCommit;
  final List<String> ids = new ArrayList<>();
  final List<Held> held = new ArrayList<>();
  final List<String> log = new ArrayList<>();
  Instant now;

  ModelRun(RestQueue queue, ModelQueue model, Random random, Extra extra, Steps application) {
    this.application = application;
    this.subqueues = extra != Extra.PLAIN && extra != Extra.APPLICATION;
    this.atCommit = extra == Extra.APPLICATION || extra == Extra.ALL;
    this.queue = queue;
    this.model = model;
    this.random = random;
    this.now = model.now();
  }

  void step() {
    if (random.nextInt(3) == 0) {
      Rows.forgetQueues();
    }
    if (atCommit && !ids.isEmpty() && random.nextInt(5) < 2) {
      useApplication();
      return;
    }
    switch (random.nextInt(ids.isEmpty() ? 1 : subqueues ? 17 : 12)) {
      case 0, 1, 2, 12, 13, 14 -> enqueue();
      case 15 -> changeLimits();
      case 16 -> disturb();
      case 3, 4 -> receive();
      case 5, 6, 7, 8 -> settle();
      case 9 -> advance();
      default -> administer();
    }
  }

  private void enqueue() {
    List<String> own =
        ids.stream().filter(id -> model.messages().get(id).replacing == null).toList();
    boolean known = !own.isEmpty() && random.nextInt(8) == 0;
    String id = known ? any(own) : "m" + ids.size();
    boolean repeated = known && random.nextBoolean();
    ModelQueue.Message earlier = model.messages().get(id);
    String key =
        repeated
            ? earlier.key
            : model.isStrict() ? model.orderingKey(any(subqueues ? MORE_KEYS : KEYS)) : null;
    Instant notBefore =
        random.nextInt(3) == 0 ? now.plusMillis(random.nextInt(6_000) - 1_000) : null;
    Instant expiresAt =
        random.nextInt(3) == 0 ? now.plusMillis(random.nextInt(30_000) - 1_000) : null;
    int letters = repeated ? earlier.bytes - FRAME : random.nextInt(LARGEST - FRAME + 4);
    Map<String, Object> fields = new HashMap<>();
    fields.put("payload", "x".repeat(letters));
    put(fields, "orderingKey", key);
    put(fields, "notBefore", notBefore);
    put(fields, "expiresAt", expiresAt);

    ModelTurns.Name subqueue =
        subqueues
            ? new ModelTurns.Name(any(List.of(1, 4, 4, 4, 7)), any(TENANTS))
            : ModelTurns.PLAIN;
    fields.put("priority", subqueue.priority());
    put(fields, "fairnessKey", subqueue.key().isEmpty() ? null : subqueue.key());
    Reply reply = queue.enqueue(id, fields);

    String wanted = model.enqueue(id, key, subqueue, letters + FRAME, notBefore, expiresAt);
    requireSame("enqueue " + id + " " + fields, reply, wanted);
    if (wanted.equals(ModelQueue.OK)) {
      ids.add(id);
    }
    if (known || wanted.equals(ModelQueue.OK)) {
      compare(id);
    }
  }

  private void useApplication() {
    int what = random.nextInt(12);
    if (what == 0) {
      purge();
      log.add("purge");
      compareAll();
    } else if (what < 5 && !model.isStrict()) {
      sendAtCommit();
    } else {
      receive();
      acknowledgeAtCommit();
    }
  }

  private void purge() {
    queue.caller().post(queue.path() + "/purge", Map.of("before", now.toString())).expect(200);
    model.purge();
  }

  private void sendAtCommit() {
    Instant notBefore = random.nextInt(3) == 0 ? now.plusMillis(random.nextInt(3_000)) : null;
    Instant expiresAt =
        random.nextInt(3) == 0 ? now.plusMillis(3_000 + random.nextInt(9_000)) : null;
    Map<String, Object> fields = new HashMap<>(Map.of("payload", "x"));
    put(fields, "notBefore", notBefore);
    put(fields, "expiresAt", expiresAt);
    String id = sendAndDie(new Step().send(queue, fields)).ids().get(0);
    assertThat(model.enqueue(id, null, ModelTurns.PLAIN, 1 + FRAME, notBefore, expiresAt))
        .isEqualTo(ModelQueue.OK);
    ids.add(id);
    log.add("send at commit " + id + " " + fields);
    compare(id);
  }

  private void acknowledgeAtCommit() {
    if (held.isEmpty()) {
      return;
    }
    Held lease = held.get(Math.max(0, held.size() - 1 - random.nextInt(3)));
    String id = lease.delivery().messageId();
    Step step = new Step().ack(queue, lease.delivery());
    if (!model.isOpen(id, lease.lease(), lease.delivery().generation())) {
      assertThat(application.run(step)).as("%s", log).isEqualTo("STALE_LEASE");
    } else if (random.nextBoolean()) {
      application.commit(step);
      model.settle("ack", id, lease.lease(), lease.delivery().generation(), LEASE);
    } else {
      // A dead node leaves only the mark, and no new stamp.
      execute(
          "UPDATE queue_message SET marked_at = enqueued_at WHERE message_id = '%s' AND queue_id = %d"
              .formatted(id, QueueRows.key(queue)));
      model.messages().get(id).marked = true;
    }
    awaitBatch();
    log.add("acknowledge at commit " + id + " " + model.messages().get(id).marked);
    compare(id);
  }

  /** Commits a send. Hides its row from the batch that follows, so that it waits in the intake. */
  @SuppressWarnings("try") // The lock is only held.
  private Steps.Outcome sendAndDie(Step step) {
    awaitBatch();
    // After a change of the queue, an old look at it would make the send wait for the lock.
    TestServer.passTime(Duration.ofSeconds(1));
    String flip = "UPDATE queue_intake SET epoch = -epoch WHERE queue_id = " + QueueRows.key(queue);
    Steps.Outcome outcome;
    try (HeldQueue locked = new HeldQueue(queue)) {
      outcome = application.start(step).join();
      assertThat(outcome.code()).as("%s", log).isEqualTo(Steps.COMMITTED);
      execute(flip);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    awaitBatch();
    execute(flip);
    return outcome;
  }

  /** Runs a receive that gets no message. It follows the batch of each earlier commit. */
  void awaitBatch() {
    assertThat(RestQueue.deliveries(queue.receive(Map.of("maxBytes", 1)))).isEmpty();
  }

  private static void execute(String sql) {
    try (Connection database = TestServer.openDatabase();
        Statement statement = database.createStatement()) {
      assertThat(statement.executeUpdate(sql)).isOne();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private void changeLimits() {
    int perKey = random.nextInt(3);
    boolean slow = random.nextInt(4) == 0;
    queue
        .put(Map.of("maxInFlightPerKey", perKey, "maxLeasesPerSecond", slow ? 0.5 : 0))
        .expect(200);
    model.limit(perKey, slow ? 2_000 : 0);
    log.add("limits " + perKey + " " + slow);
  }

  private void disturb() {
    int what = random.nextInt(8);
    if (what == 0) {
      purge();
    } else if (what < 3) {
      repair();
    } else {
      refusedCommand();
    }
    log.add("disturb " + what);
    compareAll();
  }

  /** The last member is too large, so the acknowledgement and the send must be undone. */
  private void refusedCommand() {
    Map<String, Object> fields =
        new HashMap<>(Map.of("queue", queue.name(), "fairnessKey", "x", "replaceKey", "a"));
    put(fields, "orderingKey", model.isStrict() ? model.orderingKey(any(MORE_KEYS)) : null);
    Map<String, Object> tooLarge = RestQueue.message("large", fields);
    tooLarge.put("payload", "x".repeat(2_000));
    List<?> acks =
        held.isEmpty() || atCommit
            ? List.of()
            : List.of(
                Map.of(
                    "queue", queue.name(), "token", held.get(held.size() - 1).delivery().token()));
    Reply reply =
        queue
            .caller()
            .post(
                "/domains/" + queue.domain() + "/commands",
                Map.of(
                    "acks",
                    acks,
                    "messages",
                    List.of(RestQueue.message("undone", fields), tooLarge)));
    assertThat(reply.status()).as("%s", reply).isBetween(400, 499);
  }

  private void receive() {
    int most = 1 + random.nextInt(3);
    int bytes = random.nextBoolean() ? 1 << 20 : 60 + random.nextInt(60);
    List<Given> got =
        RestQueue.deliveries(
            queue.receive(
                Map.of("maxMessages", most, "maxBytes", bytes, "leaseSeconds", LEASE.toSeconds())));
    List<String> wanted = model.receive(most, bytes, LEASE);
    log.add("receive " + most + " of " + bytes + " bytes " + wanted);
    assertThat(got).extracting(Given::messageId).as("%s", log).isEqualTo(wanted);
    for (Given delivery : got) {
      held.add(new Held(delivery, model.messages().get(delivery.messageId()).leases));
      compare(delivery.messageId());
    }
  }

  private void settle() {
    if (held.isEmpty()) {
      return;
    }
    Held lease = held.get(Math.max(0, held.size() - 1 - random.nextInt(6)));
    String how = any(List.of("ack", "ack", "nack", "nack", "renew", "release"));
    Map<String, ?> fields =
        how.equals("renew") ? Map.of("leaseSeconds", LEASE.toSeconds()) : Map.of();

    String result =
        RestQueue.results(queue.settle(how, List.of(lease.delivery().token()), fields)).get(0);

    String id = lease.delivery().messageId();
    String wanted = model.settle(how, id, lease.lease(), lease.delivery().generation(), LEASE);
    log.add(how + " " + id + " " + wanted);
    assertThat(result).as("%s", log).isEqualTo(wanted);
    if (model.isExpired(model.messages().get(id))) {
      awaitBatch();
      model.advance(now);
    }
    compare(id);
  }

  private void administer() {
    String id = any(ids);
    String what = any(List.of("cancel", "redrive", "redrive", "park"));
    ModelQueue.Message message = model.messages().get(id);
    long version = message.shownVersion() + (random.nextInt(6) == 0 ? 1 : 0);

    Reply reply =
        queue
            .caller()
            .post(
                queue.path() + "/messages/" + id + "/" + what,
                Map.of("expectedStateVersion", version, "expectedGeneration", message.generation));

    String wanted =
        switch (what) {
          case "cancel" -> model.cancel(id, version);
          case "redrive" -> model.redrive(id, version);
          default -> model.park(id, version);
        };
    requireSame(what + " " + id, reply, wanted);
    compare(id);
  }

  /** Moves the clock, and applies the due transitions by a receive that gets no message. */
  private void advance() {
    now = now.plusMillis(1 + random.nextInt(8_000));
    StoppedClock.at(now);
    awaitBatch();
    model.advance(now);
    log.add("advance to " + now);
    compareAll();
  }

  void compareAll() {
    ids.forEach(this::compare);
    if (atCommit) {
      awaitBatch();
    }
    if (subqueues || atCommit) {
      Reply check = queue.caller().post("/admin/check", Map.of("queuePattern", queue.name()));
      assertThat(check.expect(200).json().required("inconsistent")).as("%s", log).isEmpty();
    }
    JsonNode state = queue.get().expect(200).json();
    assertThat(state.path("expiredMessages").asLong()).as("%s", log).isEqualTo(model.expired());
    assertThat(state.path("storedMessages").asLong()).as("%s", log).isEqualTo(model.stored());
    assertThat(state.path("storedBytes").asLong()).as("%s", log).isEqualTo(model.storedBytes());
    assertThat(state.path("inFlightBytes").asLong()).as("%s", log).isEqualTo(model.bytes("LEASED"));
    assertThat(state.path("deadLetterBytes").asLong())
        .as("%s", log)
        .isEqualTo(model.bytes("DEAD_LETTERED"));
    assertThat(state.path("inFlightMessages").asLong())
        .as("%s", log)
        .isEqualTo(model.count("LEASED"));
    assertThat(state.path("deadLetterMessages").asLong())
        .as("%s", log)
        .isEqualTo(model.count("DEAD_LETTERED"));
  }

  void compare(String id) {
    ModelQueue.Message wanted = model.messages().get(id);
    JsonNode real = queue.inspect(id).expect(200).json();
    assertThat(
            List.of(
                real.path("state").asText(),
                real.path("stateVersion").asLong(),
                real.path("generation").asInt(),
                real.path("attempts").asInt(),
                real.path("bytes").asInt(),
                real.path("notDeliverable").path("limit").asText()))
        .as("%s after %s", id, log)
        .isEqualTo(
            List.of(
                wanted.shownState(),
                wanted.shownVersion(),
                wanted.generation,
                wanted.attempts,
                wanted.bytes,
                model.limit(id)));
  }

  void requireSame(String what, Reply reply, String wanted) {
    log.add(what + " " + wanted);
    String got = reply.status() < 300 ? success(reply) : reply.code();
    assertThat(got).as("%s", log).isEqualTo(wanted);
  }

  private static String success(Reply reply) {
    return reply.json().path("duplicate").asBoolean() ? ModelQueue.DUPLICATE : ModelQueue.OK;
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  static void put(Map<String, Object> fields, String name, Object value) {
    if (value != null) {
      fields.put(name, value.toString());
    }
  }

  void repair() {
    awaitBatch();
    queue
        .caller()
        .post("/admin/check/repair", Map.of("domain", queue.domain(), "queue", queue.name()))
        .expect(200);
    model.repair();
  }

  /** Runs the last steps. */
  void end() {
    compareAll();
  }
}
