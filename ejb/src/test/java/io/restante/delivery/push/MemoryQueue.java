package io.restante.delivery.push;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Caller;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.resource.ResourceId;
import io.restante.error.RestanteException;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.PlainTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A queue in memory, whose messages have their real transitions. A commit and its answer are two
 * tasks of the rig, so a test can act before, between and after them.
 */
final class MemoryQueue implements PushSource {
  /** Each of these failures ends one receive. */
  final Queue<RuntimeException> receiveFailures = new ArrayDeque<>();

  /** Each of these failures ends one settlement, which then changes nothing. */
  final Queue<RuntimeException> settleFailures = new ArrayDeque<>();

  /** Whether the principal of the push has its grants. */
  boolean granted = true;

  private final PushRig.Machine machine;
  private final QueuePolicy policy;
  private final QueueCounterRow counters;
  private final Random random = new Random(1);
  private final Map<String, QueueMessage> messages = new LinkedHashMap<>();
  private final List<Wait> waits = new ArrayList<>();
  private final List<String> lateSettlements = new ArrayList<>();
  private int leases;

  private record Wait(CompletableFuture<Void> end, Instant until) {}

  MemoryQueue(long id, QueuePolicy policy, PushRig.Machine machine) {
    this.machine = machine;
    this.policy = policy;
    this.counters = new QueueCounterRow(id);
  }

  long id() {
    return counters.queueId();
  }

  QueueAddress address() {
    return new QueueAddress("main", "q" + id());
  }

  int maxLeaseSeconds() {
    return policy.maxLeaseSeconds();
  }

  /** Sends messages. Their ids are {@code m0}, {@code m1} and so on. */
  void send(int count) {
    for (int i = 0; i < count; i++) {
      MessageTerms terms = PlainTerms.of("m" + messages.size(), 2);
      store(QueueMessage.takeIn(terms, QueuePolicy.DEFAULT, counters, now()));
    }
  }

  /** Sends a message whose id the queue has forgotten. */
  void sendAgain(String id) {
    store(QueueMessage.takeIn(PlainTerms.of(id, 2), QueuePolicy.DEFAULT, counters, now()));
  }

  /** Lets another consumer receive and acknowledge a message. */
  void consume(String id) {
    QueueMessage leased = message(id).lease("other", Duration.ofSeconds(1), counters, now());
    store(leased.ack(leased.fence(), counters, now()));
  }

  QueueMessage message(String id) {
    return messages.get(id);
  }

  List<QueueMessage> messages() {
    return List.copyOf(messages.values());
  }

  /** Returns the ids of the messages in a state. */
  List<String> in(MessageState state) {
    return messages.values().stream()
        .filter(message -> message.state() == state)
        .map(QueueMessage::messageId)
        .toList();
  }

  long inFlight() {
    return counters.inFlightMessages();
  }

  /** Returns how many leases the pushes have got, also those that have ended. */
  int leases() {
    return leases;
  }

  /** Returns the tokens of settlements that came after the end of their lease. */
  List<String> lateSettlements() {
    return lateSettlements;
  }

  boolean isDrained() {
    return counters.waitingMessages() + inFlight() == 0;
  }

  /** Applies the transitions that are due, and ends the waits that are over. */
  void followClock() {
    messages().stream()
        .filter(message -> message.isDue(now()))
        .forEach(message -> store(message.applyDueTransition(policy, counters, random, now())));
    endWaitsUpTo(now());
  }

  @Override
  public boolean mayConsume(Caller caller) {
    return granted;
  }

  @Override
  public CompletionStage<List<PushedMessage>> receive(
      Caller caller, ReceiveRequest request, Duration wait, WaitingClient client) {
    return poll(request, now().plus(wait), client);
  }

  /** Follows the protocol of {@code QueueService} with its waiting client. */
  private CompletionStage<List<PushedMessage>> poll(
      ReceiveRequest request, Instant until, WaitingClient client) {
    if (!client.isThere() || !until.isAfter(now())) {
      return CompletableFuture.completedStage(List.of());
    }
    return CompletableFuture.supplyAsync(() -> lease(request, client), machine.database())
        .thenComposeAsync(
            leased -> {
              if (!leased.isEmpty()) {
                return CompletableFuture.completedStage(leased);
              }
              return waitForMessage(until, client)
                  .thenComposeAsync(
                      nothing -> poll(request, until, client), client.executor(machine.database()));
            },
            machine.database());
  }

  private List<PushedMessage> lease(ReceiveRequest request, WaitingClient client) {
    failIfPlanned(receiveFailures);
    return in(MessageState.READY).stream()
        .map(this::message)
        .sorted(Comparator.comparingLong(QueueMessage::place))
        .limit(client.isThere() ? request.maxMessages() : 0)
        .map(message -> lease(message, request.lease()))
        .toList();
  }

  private PushedMessage lease(QueueMessage ready, Duration length) {
    QueueMessage leased = ready.lease("runner", policy.requireLease(length), counters, now());
    store(leased);
    leases++;
    String id = leased.messageId();
    return new PushedMessage(
        id,
        leased.sequence(),
        leased.enqueuedAt(),
        null,
        leased.attempts(),
        id + " " + leased.fence(),
        "{}",
        null,
        Map.of(),
        json -> "{}".getBytes(UTF_8));
  }

  private CompletionStage<Void> waitForMessage(Instant until, WaitingClient client) {
    CompletableFuture<Void> wait = new CompletableFuture<>();
    waits.add(new Wait(wait, until));
    client.waits(() -> wait.complete(null));
    if (!in(MessageState.READY).isEmpty()) {
      wait.complete(null);
    }
    return wait;
  }

  @Override
  public CompletionStage<?> settle(Caller caller, Settlement how, DeliverySettlement delivery) {
    return machine
        .threads()
        .<Boolean>future()
        .completeAsync(() -> settle(how, delivery), machine.database());
  }

  @Override
  public CompletionStage<?> postpone(Caller caller, DeliverySettlement delivery) {
    return settle(caller, Settlement.RELEASE, delivery);
  }

  /** Returns false if the lease has ended. */
  private boolean settle(Settlement how, DeliverySettlement delivery) {
    failIfPlanned(settleFailures);
    String[] token = delivery.token().split(" ", -1);
    QueueMessage message = message(token[0]);
    long fence = Long.parseLong(token[1]);
    try {
      message.requireLeased(fence, now());
    } catch (RestanteException ended) {
      lateSettlements.add(delivery.token());
      return false;
    }
    store(
        switch (how) {
          case ACK -> message.ack(fence, counters, now());
          case RELEASE ->
              delivery.delay() == null
                  ? message.release(fence, counters, now())
                  : message.postpone(fence, delivery.reason(), delivery.delay(), counters, now());
          case RENEW -> message.renew(fence, policy.requireLease(delivery.lease()), now());
          case NACK ->
              delivery.isFinal()
                  ? message.nackFinal(fence, delivery.reason(), policy, counters, now())
                  : message.nack(fence, delivery.reason(), policy, counters, random, now());
        });
    return true;
  }

  private void store(QueueMessage message) {
    messages.put(message.messageId(), message);
    if (message.state() == MessageState.READY) {
      endWaitsUpTo(Instant.MAX);
    }
  }

  private void endWaitsUpTo(Instant time) {
    for (Wait wait : waits) {
      if (!wait.until().isAfter(time)) {
        wait.end().complete(null);
      }
    }
    waits.removeIf(wait -> wait.end().isDone());
  }

  private static void failIfPlanned(Queue<RuntimeException> failures) {
    if (!failures.isEmpty()) {
      throw failures.remove();
    }
  }

  private Instant now() {
    return machine.clock().instant();
  }

  @Override
  public void requireManager(Caller caller) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean mayManage(Caller caller) {
    return true;
  }

  @Override
  public void requireConsumer(Caller caller) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ResourceId find() {
    throw new UnsupportedOperationException();
  }

  @Override
  public ResourceId lock() {
    throw new UnsupportedOperationException();
  }
}
