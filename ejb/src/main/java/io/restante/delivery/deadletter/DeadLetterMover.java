package io.restante.delivery.deadletter;

import io.restante.engine.command.ItemsCommand;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.route.DeadLetterRoute;
import io.restante.engine.route.DeadLetterRouteStore;
import io.restante.engine.route.DeadLetterRouting;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.time.Ticker;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.QueueAddress;
import io.restante.queue.message.DefaultKey;
import io.restante.queue.service.QueueCommands;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Moves dead letters to their {@code deadLetterQueue} or {@code expiryQueue}, every second on every
 * node. It reads, decrypts and encrypts without a lock, and then commits a batch. When a route gets
 * or loses a problem, one node logs one line.
 */
@ApplicationScoped
class DeadLetterMover {
  private static final Logger LOG = Logger.getLogger("io.restante.move.Mover");

  private static final int ROUTE_PAGE_SIZE = 200;

  /** After this many dead letters or bytes, the other routes have their turn. */
  private static final int MAX_LETTERS_PER_PASS = 2_000;

  private static final int MAX_BYTES_PER_PASS = 64 << 20;
  private static final int BATCH_BYTES = 4 << 20;

  @Inject private DeadLetterRouteStore store;
  @Inject private DeadLetterRouting routes;
  @Inject private QueueDeadLetterReader messages;
  @Inject private GroupDeadLetterReader events;
  @Inject private QueueCommands queues;
  @Inject private MoveTransactions transactions;
  @Inject private TransactionRetry retry;
  @Inject private DispatchGate gate;
  @Inject private Ticker ticker;

  private final Map<Long, DeadLetterBackoff> remembered = new HashMap<>();

  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.at("*", "move dead letters to their queues", this::run);
  }

  private synchronized void run() {
    Set<Long> withWork = new HashSet<>();
    List<DeadLetterRoute> page = List.of();
    do {
      long after = page.isEmpty() ? 0 : page.get(page.size() - 1).id();
      page = transactions.read(() -> store.withWork(after, ROUTE_PAGE_SIZE));
      for (DeadLetterRoute route : page) {
        withWork.add(route.id());
        serve(route);
      }
    } while (page.size() == ROUTE_PAGE_SIZE);
    remembered.keySet().retainAll(withWork);
  }

  private void serve(DeadLetterRoute route) {
    DeadLetterBackoff refusals =
        remembered.computeIfAbsent(route.id(), id -> new DeadLetterBackoff(ticker.nanos()));
    if (refusals.begin(ticker.nanos())) {
      try {
        read(() ->
                route.source().kind() == ResourceKind.QUEUE
                    ? messages.open(route)
                    : events.open(route))
            .ifPresent(source -> new Pass<>(route, source, refusals).run());
      } catch (RestanteException failure) {
        LOG.debugf("The next run moves the dead letters to %s: %s", route.target(), failure.code());
      }
    }
  }

  private <T> T read(Supplier<T> reader) {
    return retry.call(() -> transactions.read(reader));
  }

  /** One pass over the dead letters of a route. */
  private final class Pass<T> {
    private final DeadLetterRoute route;
    private final DeadLetterCursor<T> source;
    private final DeadLetterRouting.Source from;
    private final DeadLetterBackoff refusals;

    private long tried;
    private long bytes;
    private RestanteException problem;

    Pass(DeadLetterRoute route, DeadLetterCursor<T> source, DeadLetterBackoff refusals) {
      this.route = route;
      this.source = source;
      this.from = source.source();
      this.refusals = refusals;
    }

    void run() {
      boolean isComplete = false;
      boolean hasFailed = true;
      try {
        while (!isComplete && mayContinue()) {
          isComplete = movePage();
        }
        hasFailed = false;
      } catch (RestanteException refusal) {
        problem = refusal;
      } catch (RuntimeException failure) {
        FailureLog.failed("A move of dead letters", failure);
        problem = new RestanteException(ErrorCode.INTERNAL, "The move has failed. See the log.");
      }
      if (isComplete) {
        refusals.complete(ticker.nanos());
      }
      if (hasFailed || tried == 0) {
        refusals.pause(hasFailed, ticker.nanos());
      }
      if (isComplete || problem != null) {
        report();
      }
    }

    private boolean mayContinue() {
      return gate.isRunning() && tried < MAX_LETTERS_PER_PASS && bytes < MAX_BYTES_PER_PASS;
    }

    /** Returns true if no dead letter is left to try. */
    private boolean movePage() {
      DeadLetterCursor.Page<T> page = read(source::next);

      Deque<T> left = new ArrayDeque<>(page.letters());
      if (left.removeIf(letter -> refusals.has(source.number(letter)))) {
        problem = refusals.first();
      }
      while (!left.isEmpty() && mayContinue()) {
        moveBatch(left);
      }
      return page.isLast() && left.isEmpty();
    }

    private void moveBatch(Deque<T> left) {
      QueueAddress target = read(() -> routes.requireOpen(route, from));
      Map<T, ItemsCommand<EnqueueReceipt>> copies = new LinkedHashMap<>();
      // While a route has a problem, one dead letter is enough to find that it lasts.
      long end = bytes + (route.problem() != null && tried == 0 ? 1 : BATCH_BYTES);
      while (!left.isEmpty() && bytes < end) {
        T letter = left.remove();
        tried++;
        try {
          read(() -> source.read(letter))
              .ifPresent(original -> copies.put(letter, send(original, target)));
        } catch (RestanteException refusal) {
          refuse(letter, refusal);
        }
      }
      if (!copies.isEmpty()) {
        DeadLetterMoveCommand<T> move =
            new DeadLetterMoveCommand<>(source, copies, this::isCurrent);
        retry.call(() -> transactions.move(move, source.afterwards())).forEach(this::refuse);
      }
    }

    private ItemsCommand<EnqueueReceipt> send(DecryptedDeadLetter original, QueueAddress target) {
      ItemsCommand<EnqueueReceipt> send =
          queues.enqueue(route.runsAs(), original.copy(from, target), DefaultKey.NO_GROUP);
      bytes += send.size().bytes();
      send.requireNotRefused();
      return send;
    }

    private boolean isCurrent() {
      return store.of(route.source()).stream().anyMatch(other -> other.id() == route.id());
    }

    private void refuse(T letter, RestanteException refusal) {
      refusals.add(source.number(letter), refusal, ticker.nanos());
      problem = refusals.first();
    }

    private void report() {
      String setting = DeadLetterRoute.setting(route.isOfExpired()) + " " + route.target();
      String text =
          problem == null
              ? null
              : "Dead letters are not moved to the %s: %s".formatted(setting, problem.getMessage());
      String code = problem == null ? null : problem.code().name();
      if (Objects.equals(text, route.problem())
          || !retry.call(() -> transactions.report(route, code, text))) {
        return;
      }
      String name = from.address().resource() + " in the domain " + from.address().domain();
      if (text == null) {
        LOG.infof("No dead letter of %s waits for the %s now.", name, setting);
      } else {
        LOG.warnf("%s: %s", name, text);
      }
    }
  }
}
