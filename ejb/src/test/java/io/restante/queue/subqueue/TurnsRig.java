package io.restante.queue.subqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.resource.MessageVolume;
import io.restante.platform.keys.KeyedDigest;
import io.restante.queue.MessageState;
import io.restante.queue.QueuePolicy;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Subqueue;
import io.restante.queue.message.LeaseRateLimiter;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.SubqueueTurns;
import io.restante.queue.store.MessageBodyBuffer;
import io.restante.queue.store.ReadyMessageCursor;
import io.restante.queue.subqueue.MemorySubqueueStore.Place;
import io.restante.queue.subqueue.MemorySubqueueStore.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A queue without ordering keys and without a database. It calls the classes of this package as
 * {@code TransitionRecorder} and {@code QueueReceiveBatch} do. Each commit checks the rows.
 */
final class TurnsRig {
  static final Instant START = Instant.parse("2026-12-01T12:00:00Z");

  private static final Duration LEASE = Duration.ofDays(1);
  private static final EncryptedBody BODY = new EncryptedBody(1, new byte[0]);

  private final Map<Long, QueueMessage> messages = new LinkedHashMap<>();
  private final Map<String, Long> sequences = new HashMap<>();
  private final QueueCounterRow counters = new QueueCounterRow(1);
  private final QueuePolicy policy;
  private final LeaseRateLimiter rate;
  private SubqueueCache known = new SubqueueCache();
  private SubqueueScheduler subqueues;

  /** Null until the first receive of a transaction. */
  private RoundRobinCursor turns;

  final MemorySubqueueStore store = new MemorySubqueueStore(messages::get);
  Instant now = START;

  TurnsRig(QueuePolicy policy) {
    this.policy = policy;
    this.rate = new LeaseRateLimiter(policy, counters);
    this.subqueues = new SubqueueScheduler(counters, policy, store, known);
  }

  void send(Subqueue subqueue, String... ids) {
    endReceives();
    for (String id : ids) {
      MessageTerms terms =
          new MessageTerms(id, KeyedDigest.NONE, 1, null, null, null, null, false, subqueue, null);
      QueueMessage message = QueueMessage.takeIn(terms, QueuePolicy.DEFAULT, counters, now);
      messages.put(message.sequence(), message);
      sequences.put(id, message.sequence());
      if (!subqueue.isPlain()) {
        subqueues.add(message);
      }
    }
  }

  /** Leases messages. Returns their ids. */
  List<String> receive(int most) {
    List<String> leased = new ArrayList<>();
    while (leased.size() < most) {
      MessageVolume wanted = new MessageVolume(most - leased.size(), ReceiveRequest.MAX_BYTES);
      MessageVolume room = new MessageVolume(rate.free(now), Long.MAX_VALUE);
      Optional<QueueMessage> first = turns().first(wanted, room);
      if (first.isEmpty() || room.messages() == 0) {
        break;
      }
      assertThat(turns.body(wanted, room)).isPresent();
      turns.give();
      rate.use(now);
      change(first.get(), first.get().lease("consumer", LEASE, counters, now));
      leased.add(first.get().messageId());
    }
    return leased;
  }

  /** Parks the first message, as a receive does if its body is damaged. Returns its id. */
  String parkFirst() {
    MessageVolume one = new MessageVolume(1, ReceiveRequest.MAX_BYTES);
    QueueMessage first = turns().first(one, one).orElseThrow();
    turns.setAside();
    change(first, first.parkDamaged(policy, counters, now));
    return first.messageId();
  }

  void ack(String id) {
    change(id, message -> message.ack(message.fence(), counters, now));
  }

  void release(String id) {
    change(id, message -> message.release(message.fence(), counters, now));
  }

  /** Nacks a message, and ends its delay. */
  void retry(String id) {
    Random random = new Random(1);
    change(id, m -> m.nack(m.fence(), "FAILED", policy, counters, random, now).retryAt(now));
    change(id, message -> message.applyDueTransition(policy, counters, random, now));
  }

  void cancel(String id) {
    change(id, message -> message.cancel(message.version(), counters, now));
  }

  UnitOfWorkSavepoint mark() {
    endReceives();
    UnitOfWorkSavepoint savepoint = new UnitOfWorkSavepoint();
    counters.addToSavepoint(savepoint);
    subqueues.addToSavepoint(savepoint);
    savepoint.keep(messages);
    return savepoint;
  }

  /** Returns when the rate allows the next lease, or nothing if it allows one now. */
  Optional<Instant> blockedUntil() {
    return rate.blockedUntil(now);
  }

  /** Commits. Returns true if the last changes let more messages of subqueues be leased. */
  boolean commit() {
    boolean more = subqueues.apply();
    subqueues.write();
    known.written();
    requireConsistentRows();
    subqueues = new SubqueueScheduler(counters, policy, store, known);
    turns = null;
    return more;
  }

  /** Commits, and continues on a node that remembers nothing of the queue. */
  void changeNode() {
    commit();
    known = new SubqueueCache();
    subqueues = new SubqueueScheduler(counters, policy, store, known);
  }

  /** A transaction runs its receives last. So a send or a settlement after them needs a new one. */
  private void endReceives() {
    if (turns != null) {
      commit();
    }
  }

  private void change(String id, UnaryOperator<QueueMessage> transition) {
    endReceives();
    QueueMessage before = messages.get(sequences.get(id));
    change(before, transition.apply(before));
  }

  private void change(QueueMessage before, QueueMessage after) {
    assertThat(before.version()).isEqualTo(messages.get(before.sequence()).version());
    messages.put(after.sequence(), after);
    if (!after.subqueue().isPlain()) {
      subqueues.change(before, after, false);
    }
  }

  private RoundRobinCursor turns() {
    if (turns == null) {
      subqueues.apply();
      MessageBodyBuffer bodies =
          new MessageBodyBuffer(keys -> keys.stream().collect(Collectors.toMap(k -> k, k -> BODY)));
      ReadyMessageCursor plain =
          new ReadyMessageCursor((first, limit, largest) -> List.of(), this::readPlain, bodies);
      plain.beginAt(List.of(), null, 0L);
      turns =
          new RoundRobinCursor(
              plain,
              subqueues,
              bodies,
              (ranges, largest) -> store.messages(counters.queueId(), ranges, largest),
              message -> Optional.empty());
    }
    return turns;
  }

  private List<QueueMessage> readPlain(long first, int limit, long largest) {
    return in(MessageState.READY)
        .filter(message -> message.subqueue().isPlain() && message.place() >= first)
        .sorted(Comparator.comparingLong(QueueMessage::place))
        .limit(limit)
        .toList();
  }

  /** Checks what {@link SubqueueBulkStore#FAULTS} checks in a database, and also the places. */
  private void requireConsistentRows() {
    Map<Subqueue, List<QueueMessage>> ready = bySubqueue(MessageState.READY);
    Map<Subqueue, List<QueueMessage>> leased = bySubqueue(MessageState.LEASED);
    assertThat(Set.copyOf(store.places.values()))
        .isEqualTo(
            ready.values().stream()
                .flatMap(List::stream)
                .map(Place::of)
                .collect(Collectors.toSet()));
    assertThat(store.rows.keySet())
        .isEqualTo(
            Stream.concat(ready.keySet().stream(), leased.keySet().stream())
                .collect(Collectors.toSet()));
    for (Stored row : store.rows.values()) {
      List<QueueMessage> waiting = ready.getOrDefault(row.name(), List.of());
      boolean right =
          row.ready() == waiting.size()
              && row.inFlight() == leased.getOrDefault(row.name(), List.of()).size()
              && waiting.stream().allMatch(message -> message.place() >= row.firstPlace())
              && (row.turn() != null) == (row.ready() > 0 && !isAtLimit(row.name().fairnessKey()));
      assertThat(right).as("%s matches its messages", row).isTrue();
    }
    requireRightSummary(counters.turns());
  }

  private void requireRightSummary(SubqueueTurns summary) {
    assertThat(summary.subqueues()).isEqualTo(store.rows.size());
    long[] counts = new long[SubqueueTurns.PRIORITIES];
    for (Stored row : store.rows.values()) {
      if (row.turn() != null) {
        counts[row.name().priority()]++;
        assertThat(summary.priorities().get(row.name().priority()).first())
            .isLessThanOrEqualTo(row.turn());
      }
    }
    assertThat(
            summary.priorities().stream().mapToLong(SubqueueTurns.PriorityTurns::count).toArray())
        .isEqualTo(counts);
  }

  private boolean isAtLimit(String key) {
    Integer limit = policy.maxInFlightPerKey();
    return key != null
        && limit != null
        && limit > 0
        && in(MessageState.LEASED).filter(m -> key.equals(m.subqueue().fairnessKey())).count()
            >= limit;
  }

  private Map<Subqueue, List<QueueMessage>> bySubqueue(MessageState state) {
    return in(state)
        .filter(message -> !message.subqueue().isPlain())
        .collect(Collectors.groupingBy(QueueMessage::subqueue));
  }

  private Stream<QueueMessage> in(MessageState state) {
    return messages.values().stream().filter(message -> message.state() == state);
  }
}
