package io.restante.delivery.push;

import static io.restante.platform.config.Injection.inject;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.restante.identifier.Address;
import io.restante.platform.backoff.Failing;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.metrics.MeterFactory;
import io.restante.queue.Policies;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryJitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Real {@link PushSupervisor} without a server. Nothing happens unless the test runs tasks or moves
 * the clock, so a test chooses its interleaving and always gets the same.
 *
 * <p>A {@code Deadline} does not follow the clock. A test ends a late call itself.
 */
final class PushRig {
  static final KeyRing KEYS = newKeys();

  private static final int MAX_TASKS = 100_000;

  /** The field keeps the logger, and so its level. Tests cause thousands of back-offs. */
  private static final Logger BACK_OFFS = Logger.getLogger("io.restante.push.PushStore");

  static {
    BACK_OFFS.setLevel(Level.OFF);
  }

  final Machine machine =
      new Machine(
          new ManualClock(), new ManualExecutor(), new ManualExecutor(), new BlockingTasks());
  final MemoryPushStore store = inject(new MemoryPushStore(machine.clock()), machine.clock());
  final FakeEndpoint endpoint = new FakeEndpoint(machine.threads());

  private final Map<Address, MemoryQueue> queues = new LinkedHashMap<>();
  private final List<Node> nodes = new ArrayList<>();
  private final List<Renewal> renewals = new ArrayList<>();

  final PushSourceFactory sources =
      new PushSourceFactory() {
        @Override
        PushSource of(Address address) {
          return queues.get(address);
        }
      };

  private record Renewal(Runnable task, Instant at, CompletableFuture<Void> end) {}

  /** The time and the tasks of all nodes and of their database. */
  record Machine(
      ManualClock clock, ManualExecutor steps, ManualExecutor database, BlockingTasks threads) {}

  /** A node that runs each push. */
  record Node(PushSupervisor pushers, CallSlots slots, int size, MeterRegistry meters) {
    /** Begins a stop. A real stop then waits until no slot is used. */
    void stop() {
      pushers.endAll();
    }

    int usedSlots() {
      // A host gets at most half of the slots, so two hosts get all that are free.
      int first = take("first");
      int second = take("second");
      slots.giveBack("first", first);
      slots.giveBack("second", second);
      return size - first - second;
    }

    private int take(String host) {
      CompletionStage<Integer> granted = slots.take(host, size);
      slots.withdraw(granted);
      return granted.toCompletableFuture().join();
    }
  }

  /** Starts a node that calls {@link #endpoint}. The number of slots must be even. */
  Node startNode(int slots) {
    return startNode(slots, endpoint);
  }

  Node startNode(int slots, PushClient client) {
    MeterRegistry meters = new SimpleMeterRegistry();
    WebhookIds ids = inject(new WebhookIds(), store);
    PushSupervisor supervisor =
        inject(new PushSupervisor(), store, sources, ids, new MeterFactory(meters));
    Node node = new Node(supervisor, new CallSlots(slots), slots, meters);
    supervisor.startOn(
        new PushWorker.NodeServices(
            store,
            client,
            ids,
            this::setAlarm,
            node.slots(),
            machine.steps(),
            machine.threads(),
            pollInterval -> Duration.ofHours(2),
            KEYS,
            machine.clock(),
            machine.clock().ticker()));
    nodes.add(node);
    return node;
  }

  /** Creates a queue. With one attempt, a wrongly counted attempt parks its message. */
  MemoryQueue newQueue(int maxAttempts) {
    QueuePolicy policy =
        Policies.with(maxAttempts, RetryJitter.NONE, null, QueuePolicy.DEFAULT.maxStoredMessages());
    MemoryQueue queue = new MemoryQueue(queues.size() + 1, policy, machine);
    queues.put(queue.address(), queue);
    return queue;
  }

  /** Creates or replaces a push. As on a server, no node is notified. */
  void put(MemoryQueue queue, String url, int concurrency) {
    put(queue, new PushRequest(url, null, null, concurrency, null, null, null));
  }

  void put(MemoryQueue queue, PushRequest request) {
    store.put(queue, request, KEYS, machine.clock().instant());
  }

  /** Returns the back-off of a push, or null if it has none. */
  Failing failing(MemoryQueue queue) {
    return store.pushOf(queue).orElseThrow().backOff().failing();
  }

  /** Moves the clock, and lets each node read the pushes, as its timer does. Runs no task. */
  void tick(int seconds) {
    machine.clock().advance(Duration.ofSeconds(seconds));
    queues.values().forEach(MemoryQueue::followClock);
    for (Renewal renewal : List.copyOf(renewals)) {
      if (!renewal.at().isAfter(machine.clock().instant()) && renewal.end().complete(null)) {
        renewal.task().run();
      }
    }
    renewals.removeIf(renewal -> renewal.end().isDone());
    nodes.forEach(node -> node.pushers().startDue());
  }

  /** Lets each node read the pushes, and runs all tasks. No time passes. */
  void tickAndRun() {
    tick(0);
    run();
  }

  /** Lets time pass. Runs all tasks in each second. */
  void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      tick(1);
      run();
    }
  }

  /** Runs tasks until all that is left waits for an answer, a message or the clock. */
  void run() {
    runUntil(() -> waitingTasks() == 0);
  }

  /** Runs the oldest tasks, and stops as soon as a condition holds. */
  void runUntil(BooleanSupplier condition) {
    for (int tasks = 0; !condition.getAsBoolean(); tasks++) {
      if (tasks == MAX_TASKS) {
        throw new AssertionError("The pushes do not come to rest.");
      }
      if (!step(waiting -> 0)) {
        throw new AssertionError("No task is left, and the condition does not hold.");
      }
    }
  }

  /**
   * Runs one task. Returns false if there is none.
   *
   * @param choice returns an index below the number of waiting tasks
   */
  boolean step(IntUnaryOperator choice) {
    if (waitingTasks() == 0) {
      return false;
    }
    int index = choice.applyAsInt(waitingTasks());
    for (ManualExecutor executor : executors()) {
      if (index < executor.waiting()) {
        executor.run(index);
        break;
      }
      index -= executor.waiting();
    }
    return true;
  }

  /** Stops all nodes, and answers their calls. Requires that no lease and no slot is left. */
  void requireCleanStop() {
    nodes.forEach(Node::stop);
    endpoint.answering(204);
    run();
    for (MemoryQueue queue : queues.values()) {
      assertThat(queue.inFlight()).as("leases of %s", queue.address()).isZero();
      assertThat(queue.lateSettlements()).as("late settlements").isEmpty();
    }
    assertThat(nodes).map(Node::usedSlots).as("used slots").containsOnly(0);
  }

  private Future<?> setAlarm(Runnable task, Duration delay) {
    Renewal renewal =
        new Renewal(task, machine.clock().instant().plus(delay), new CompletableFuture<>());
    renewals.add(renewal);
    return renewal.end();
  }

  private int waitingTasks() {
    return executors().stream().mapToInt(ManualExecutor::waiting).sum();
  }

  private List<ManualExecutor> executors() {
    return List.of(machine.steps(), machine.database(), machine.threads());
  }

  private static KeyRing newKeys() {
    try {
      Path file = Files.createTempDirectory("restante-push").resolve("keys.json");
      KeyRing keys = KeyRing.at(file);
      Files.delete(file);
      Files.delete(file.getParent());
      return keys;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
