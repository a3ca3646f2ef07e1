package io.restante.test.queue;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.commit.Step;
import io.restante.test.commit.Steps;
import io.restante.test.decision.Ledger;
import io.restante.test.decision.Ledger.Held;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.queue.ModelQueue.Message;
import io.restante.test.queue.QueueModelIT.Extra;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A run that mixes replace keys, expiry, moves, selectors and prepared commits into the other
 * operations. A forward ends it.
 */
final class ReplacingRun extends ModelRun {
  private final RestQueue ofSender;
  private final RestQueue target;
  private final Applications applications;
  private final List<Supplier<Reply>> sent = new ArrayList<>();
  private Runnable endOfCommit;

  /**
   * @param prepare prepares the commit of a JMS send
   */
  record Applications(Steps onRestanteDs, Function<String, Ledger.Held> prepare) {}

  /**
   * @param applications null for a run without them
   */
  ReplacingRun(
      RestQueue queue,
      ModelQueue model,
      Random random,
      TestDomain domain,
      Applications applications) {
    super(
        queue,
        model,
        random,
        applications == null ? Extra.REPLACING : Extra.ALL,
        applications == null ? null : applications.onRestanteDs());
    this.applications = applications;
    ofSender = queue.as(domain.principalWith("queue:enqueue"));
    target = RestQueue.in(domain, Map.of());
    set(new ModelQueue.Expiry(8, true, 3));
  }

  @Override
  void step() {
    super.step();
    int what = random.nextInt(100);
    if (what < 35) {
      send();
    } else if (what < 39 && !sent.isEmpty()) {
      requireSame("repeat", any(sent).get(), ModelQueue.DUPLICATE);
    } else if (what < 47) {
      select();
    } else if (what < 49) {
      set(new ModelQueue.Expiry(any(List.of(0, 5, 20)), random.nextInt(4) > 0, any(List.of(0, 3))));
    } else if (what < 51) {
      move();
    } else if (what < 63 && applications != null) {
      prepareOrEnd();
    } else if (what < 68 && applications != null) {
      sendAtCommit();
    }
  }

  @Override
  void end() {
    if (endOfCommit != null) {
      endOfCommit.run();
    }
    move();
    queue.put(Map.of("maxInFlightPerKey", 0, "maxLeasesPerSecond", 0)).expect(200);
    model.limit(0, 0);
    KEYS.forEach(key -> send());
    List<String> forwarded = new ArrayList<>();
    for (List<String> next = model.receive(1, 9_999, LEASE);
        !next.isEmpty();
        next = model.receive(1, 9_999, LEASE)) {
      Message message = model.messages().get(next.get(0));
      model.settle("ack", message.id, message.leases, message.generation, LEASE);
      forwarded.add(message.id);
    }
    queue
        .caller()
        .put(queue.path() + "/forward", Map.of("domain", target.domain(), "queue", target.name()))
        .expect(201);
    patiently().until(() -> queue.counter("storedMessages") == model.stored());
    assertThat(target.drain()).containsExactlyInAnyOrderElementsOf(forwarded);
    compareAll();
    queue.caller().delete(queue.path() + "/forward").expect(204);
  }

  private void set(ModelQueue.Expiry expiry) {
    queue
        .put(
            Map.of(
                "defaultTtlSeconds",
                expiry.ttl(),
                "onExpiry",
                expiry.parks() ? "PARK" : "DELETE",
                "maxReplaceDelaySeconds",
                expiry.longestDelay(),
                "lastValue",
                true))
        .expect(200);
    model.set(expiry);
    log.add(expiry.toString());
  }

  private void send() {
    ModelQueue.Replacing replacing = new ModelQueue.Replacing(any(KEYS), random.nextBoolean());
    ModelTurns.Name subqueue =
        random.nextBoolean()
            ? ModelTurns.PLAIN
            : new ModelTurns.Name(any(List.of(4, 7)), any(TENANTS));
    Message message =
        ModelQueue.draft(
            "r" + ids.size(),
            model.orderingKey(random.nextInt(6) == 0 ? "other" : replacing.key()),
            subqueue,
            FRAME + random.nextInt(LARGEST - FRAME),
            random.nextInt(3) == 0 ? now.plusSeconds(2 + random.nextInt(5)) : null,
            null);
    message.replacing = replacing;
    Map<String, Object> fields = fields(message);
    Supplier<Reply> request =
        () -> (replacing.mayCancel() ? queue : ofSender).enqueue(message.id, fields);
    Reply reply = request.get();
    String wanted = model.enqueue(message);
    requireSame("send " + message.id + " " + replacing + fields, reply, wanted);
    assertThat(reply.json().path("replaced"))
        .map(JsonNode::asText)
        .as("%s", log)
        .isEqualTo(model.replaced());
    if (wanted.equals(ModelQueue.OK)) {
      sent.add(request);
      compareSent(message);
    }
  }

  private void sendAtCommit() {
    String key = any(KEYS);
    if (!model.hasConflict(ofApplication("", key, 0))) {
      String id =
          application
              .commit(new Step().send(queue, fields(ofApplication("", key, 1 + FRAME))))
              .get(0);
      store(ofApplication(id, key, 1 + FRAME));
    }
  }

  /** Other steps run between the preparation of a commit and its end. */
  private void prepareOrEnd() {
    String key = any(KEYS);
    if (endOfCommit != null) {
      endOfCommit.run();
      endOfCommit = null;
    } else if (!model.hasConflict(ofApplication("", key, 0))) {
      String id = "p" + log.size();
      String group =
          model.isStrict() && model.orderingKey(key) == null ? "" : " JMSXGroupID=" + key;
      Ledger.Held commit =
          applications
              .prepare()
              .apply("x _AMQ_DUPL_ID=%s _AMQ_LVQ_NAME=%s%s".formatted(id, key, group));
      log.add("prepare " + id);
      Message message = ofApplication(id, key, 0);
      endOfCommit =
          random.nextInt(4) == 0
              ? commit::abort
              : () -> {
                commit.commit();
                Reply stored =
                    patiently().until(() -> queue.inspect(id), reply -> reply.status() == 200);
                message.bytes = stored.json().path("bytes").asInt();
                store(message);
              };
    }
  }

  private Message ofApplication(String id, String key, int bytes) {
    Message message =
        ModelQueue.draft(id, model.orderingKey(key), ModelTurns.PLAIN, bytes, null, null);
    message.replacing = new ModelQueue.Replacing(key, true);
    return message;
  }

  private void store(Message message) {
    model.store(message);
    log.add("commit " + message.id + " " + message.replacing);
    compareSent(message);
  }

  private void compareSent(Message message) {
    ids.add(message.id);
    compare(message.id);
    model.replaced().forEach(this::compare);
  }

  private void select() {
    List<RestQueue.Given> got =
        RestQueue.deliveries(
            queue.receive(
                Map.of("selector", "JMSPriority = 4", "leaseSeconds", LEASE.toSeconds())));
    List<String> wanted =
        model.available().stream().filter(m -> m.subqueue.priority() == 4).map(m -> m.id).toList();
    assertThat(got).as("%s", log).hasSize(Math.min(1, wanted.size()));
    for (RestQueue.Given delivery : got) {
      log.add("select " + delivery.id());
      assertThat(delivery.id()).as("%s", log).isIn(wanted);
      Message message = model.messages().get(delivery.id());
      model.lease(message, LEASE);
      held.add(new Held(delivery, message.leases));
    }
  }

  private void move() {
    List<Message> parked = model.messages().values().stream().filter(Message::isParked).toList();
    queue.put(Map.of("deadLetterQueue", target.name())).expect(200);
    patiently().until(() -> target.counter("storedMessages") == parked.size());
    queue.put(Map.of("deadLetterQueue", "")).expect(200);
    parked.forEach(message -> model.cancel(message.id, message.version));
    assertThat(target.drain()).hasSameSizeAs(parked);
    log.add("move " + parked.size());
    // The turns of the keys that are free now depend on the batches of the move.
    assertThat(Steps.faults(queue)).isEmpty();
    repair();
    compareAll();
  }

  private static Map<String, Object> fields(Message message) {
    Map<String, Object> fields =
        new HashMap<>(
            Map.of(
                "payload",
                "x".repeat(message.bytes - FRAME),
                "replaceKey",
                message.replacing.key(),
                "priority",
                message.subqueue.priority()));
    put(fields, "orderingKey", message.key);
    put(fields, "notBefore", message.notBefore);
    put(fields, "fairnessKey", message.subqueue.key().isEmpty() ? null : message.subqueue.key());
    return fields;
  }
}
