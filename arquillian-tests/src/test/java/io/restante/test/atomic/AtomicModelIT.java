package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.atomic.ModelCommand.Kind;
import io.restante.test.atomic.ModelCommand.Lease;
import io.restante.test.atomic.ModelWorkspace.Value;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.idempotency.Replays;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.topic.TopicRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random atomic commands with all kinds of members. Their answers and the stored state are compared
 * with {@link ModelWorkspace}. Several runs with their own resources share the transactions of the
 * server, so a refused command must not undo the commands of another run.
 */
@Tag("slow")
class AtomicModelIT {
  private static final int RUNS = 4;
  private static final int STEPS = Soak.size(250, 2_000);
  private static final Set<String> NO_ROOM = Set.of("RESOURCE_EXHAUSTED", "MAILBOX_FULL");

  @Test
  void answersAndStoredStateMatchTheModel() {
    List<Set<String>> seen = Together.call(RUNS, seed -> new Run(seed).play());

    assertThat(seen.stream().flatMap(Set::stream).distinct())
        .containsExactlyInAnyOrder(
            "committed",
            "known key",
            "reused key",
            "known input",
            "known delivery",
            "inbox CONFLICT",
            "acks STALE_LEASE",
            "records REVISION_CONFLICT",
            "records RESOURCE_EXHAUSTED",
            "events MESSAGE_ID_CONFLICT",
            "events RESOURCE_EXHAUSTED",
            "messages CONFLICT",
            "messages RESOURCE_EXHAUSTED",
            "envelopes MESSAGE_ID_CONFLICT",
            "envelopes MAILBOX_FULL");
  }

  /** A command, its idempotency key or null, and its answer. */
  private record Exchange(ModelCommand command, String key, Reply reply) {}

  private static final class Run {
    private final TestDomain domain = TestDomain.newDomain();
    private final Workspace work = Workspace.in(domain);
    private final Workspace inboxes = Workspace.in(domain);
    private final RestGroup group = RestGroup.of(work.topic(), Map.of("maxLeaseSeconds", 3_600));
    private final List<Lease> allLeases = new ArrayList<>();
    private final List<Exchange> history = new ArrayList<>();
    private final Map<String, Exchange> byKey = new HashMap<>();
    private final Map<String, Exchange> byInbox = new HashMap<>();
    private final Map<ModelCommand, Reply> completions = new HashMap<>();
    private final Set<String> seen = new HashSet<>();
    private final int seed;
    private final Random random;
    private ModelWorkspace model = new ModelWorkspace();

    private Run(int seed) {
      this.seed = seed;
      this.random = new Random(seed);
    }

    /** Returns the kinds of outcomes that occurred. */
    private Set<String> play() {
      work.collection().put(Map.of("maxRecords", ModelWorkspace.MAX_RECORDS)).expect(200);
      work.queue().put(Map.of("maxLeaseSeconds", 3_600)).expect(200);
      makeRoom();
      send(commands().command(null), null);
      for (int step = 1; step <= STEPS; step++) {
        try {
          step(step);
          if (step % 25 == 0) {
            compareState();
          }
        } catch (AssertionError e) {
          throw new AssertionError(
              "Seed %d, step %d, after %s".formatted(seed, step, history.get(history.size() - 1)),
              e);
        }
      }
      work.requireConsistent();
      assertThat(group.check()).isEmpty();
      QueueBooks.requireRight(work.queue());
      TopicRows.requireRight(work.topic());
      return seen;
    }

    private RandomCommands commands() {
      return new RandomCommands(random, model, allLeases);
    }

    private void step(int step) {
      RandomCommands commands = commands();
      Exchange earlier = commands.any(history);
      String inbox = earlier.command().inbox();
      String key = random.nextInt(3) == 0 ? "key-" + step : null;
      switch (random.nextInt(18)) {
        case 0, 1 -> makeRoom();
        case 2, 3 -> receive();
        case 4 -> commands.acks().forEach(this::release);
        case 5, 6 -> send(earlier.command(), earlier.key());
        case 7, 8 ->
            send(
                inbox == null ? earlier.command() : earlier.command().withAcks(commands.acks()),
                key);
        case 9 -> send(commands.command(inbox), earlier.key());
        case 10, 11, 12 -> send(commands.command("input-" + step), key);
        default -> send(commands.command(null), key);
      }
    }

    private void makeRoom() {
      work.topic().put(Map.of("maxEvents", model.makeRoom(Kind.EVENTS, 6))).expect(200);
      work.queue().put(Map.of("maxStoredMessages", model.makeRoom(Kind.MESSAGES, 3))).expect(200);
      work.mailbox().put(Map.of("maxPendingCount", model.makeRoom(Kind.ENVELOPES, 6))).expect(200);
    }

    private void receive() {
      lease(
          Kind.MESSAGES,
          "messageId",
          work.queue().receive(Map.of("maxMessages", 100, "leaseSeconds", 3_600)));
      lease(Kind.EVENTS, "eventId", group.receive(Map.of("maxEvents", 100, "leaseSeconds", 3_600)));
    }

    private void lease(Kind kind, String idField, Reply received) {
      List<Lease> leases = new ArrayList<>();
      for (JsonNode delivery : received.expect(200).json().path("deliveries")) {
        leases.add(
            new Lease(kind, delivery.path(idField).asText(), delivery.path("token").asText()));
      }
      leases.sort(Comparator.comparing(Lease::id));
      assertThat(leases)
          .extracting(Lease::id)
          .containsExactlyInAnyOrderElementsOf(model.available(kind));
      model.leases().addAll(leases);
      allLeases.addAll(leases);
    }

    private void release(Lease lease) {
      List<String> token = List.of(lease.token());
      Reply reply =
          lease.kind() == Kind.MESSAGES
              ? work.queue().settle("release", token, Map.of())
              : group.settle("release", token, Map.of());
      assertThat(RestQueue.results(reply))
          .containsExactly(model.leases().remove(lease) ? "READY" : "STALE_LEASE");
    }

    /** Expects that the server compares the key first, then the inbox, then the deliveries. */
    private void send(ModelCommand command, String key) {
      RestClient caller = key == null ? domain.admin() : domain.admin().withKey(key);
      Reply reply = caller.post(work.commandsPath(), command.body(work, group, inboxes));
      Exchange exchange = new Exchange(command, key, reply);
      history.add(exchange);
      if (byKey.containsKey(key)) {
        requireKnownKey(exchange, byKey.get(key));
        return;
      }
      Replays.requireFirst(reply);
      if (byInbox.containsKey(command.inbox())) {
        requireKnownInput(exchange, byInbox.get(command.inbox()));
      } else if (completions.containsKey(command)) {
        requireAlreadyProcessed(
            reply, ((ObjectNode) completions.get(command).json()).retain("committedAt"));
        seen.add("known delivery");
      } else {
        requireExecuted(exchange);
      }
      if (key != null && !NO_ROOM.contains(reply.code())) {
        byKey.put(key, exchange);
      }
    }

    private void requireKnownKey(Exchange exchange, Exchange first) {
      if (exchange.command().equals(first.command())) {
        Replays.requireReplay(exchange.reply(), first.reply());
        seen.add("known key");
      } else {
        Refusals.require(exchange.reply(), 422, "IDEMPOTENCY_KEY_REUSED");
        seen.add("reused key");
      }
    }

    private void requireKnownInput(Exchange exchange, Exchange first) {
      if (exchange.command().withAcks(first.command().acks()).equals(first.command())) {
        requireAlreadyProcessed(exchange.reply(), (ObjectNode) first.reply().json());
        exchange.command().acks().forEach(model::acknowledge);
        seen.add("known input");
      } else {
        requireRefused(exchange.reply(), Map.of("inbox", "CONFLICT"));
      }
    }

    private static void requireAlreadyProcessed(Reply reply, ObjectNode receipt) {
      assertThat(reply.expect(200).json()).isEqualTo(receipt.put("alreadyProcessed", true));
    }

    private void requireExecuted(Exchange exchange) {
      ModelCommand command = exchange.command();
      ModelWorkspace.Outcome expected = model.run(command);
      if (!expected.refusals().isEmpty()) {
        requireRefused(exchange.reply(), expected.refusals());
        return;
      }
      JsonNode receipt = exchange.reply().expect(200).json();
      assertThat(receipt.required("alreadyProcessed").asBoolean()).isFalse();
      expected
          .fields()
          .forEach(
              (field, value) ->
                  assertThat(receipt.at(field).asText()).as(field).isEqualTo(value.toString()));
      model = expected.after();
      if (command.inbox() != null) {
        byInbox.put(command.inbox(), exchange);
      }
      if (command.acks().stream().anyMatch(lease -> lease.kind() == Kind.MESSAGES)) {
        completions.put(command, exchange.reply());
      }
      seen.add("committed");
    }

    private void requireRefused(Reply reply, Map<String, String> refusals) {
      JsonNode members = reply.json().path("members");
      List<String> codes = List.copyOf(refusals.values());
      assertThat(members.findValuesAsText("member")).containsExactlyElementsOf(refusals.keySet());
      assertThat(members.findValuesAsText("code")).isEqualTo(codes);
      String code =
          codes.stream().filter(each -> !NO_ROOM.contains(each)).findFirst().orElse(codes.get(0));
      Refusals.require(reply, NO_ROOM.contains(code) ? 429 : 409, code);
      refusals.forEach(
          (member, reason) -> seen.add(member.replaceFirst("\\[.*", "") + " " + reason));
    }

    private void compareState() {
      receive();
      assertThat(work.eventIds()).isEqualTo(model.ids(Kind.EVENTS));
      assertThat(work.mailbox().pendingIds()).isEqualTo(model.ids(Kind.ENVELOPES));
      assertThat(work.queue().counter("storedMessages")).isEqualTo(model.stored(Kind.MESSAGES));
      assertThat(group.counter("unfinished"))
          .isEqualTo(model.leases().stream().filter(lease -> lease.kind() == Kind.EVENTS).count());
      for (String key : RandomCommands.KEYS) {
        Value expected = model.record(key);
        JsonNode stored = work.read(key).expect(expected.equals(Value.ABSENT) ? 404 : 200).json();
        assertThat(new Value(stored.path("value").asInt(), stored.path("revision").asLong()))
            .as(key)
            .isEqualTo(expected);
      }
    }
  }
}
