package io.restante.delivery.deadletter;

import io.restante.engine.command.ItemsCommand;
import io.restante.engine.deadletter.DeadLetterRoute;
import io.restante.engine.deadletter.DeadLetterRouteStore;
import io.restante.engine.deadletter.DeadLetterRouting;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.RunBudget;
import io.restante.platform.time.Ticker;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.QueueAddress;
import io.restante.queue.message.DefaultKey;
import io.restante.queue.service.QueueCommands;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Moves dead letters to their {@code deadLetterQueue} or {@code expiryQueue}, every second on every
 * node. It reads, decrypts and encrypts without a lock, and then commits a batch. The last batches
 * of several routes share a transaction. When a route gets or loses a problem, one node logs one
 * line.
 */
@ApplicationScoped
class DeadLetterMover {
  private static final Logger LOG = Logger.getLogger("io.restante.move.Mover");

  private static final int ROUTE_PAGE_SIZE = 200;

  /** After this many dead letters or bytes, the other routes have their turn. */
  private static final int MAX_LETTERS_PER_PASS = 2_000;

  private static final int MAX_BYTES_PER_PASS = 64 << 20;
  private static final int BATCH_BYTES = 4 << 20;

  /** A shared transaction ends at this number of dead letters, or at {@link #BATCH_BYTES}. */
  private static final int SHARED_LETTERS = 32;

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
    return MaintenanceTask.inBatches("*", "move dead letters to their queues", this::run);
  }

  private synchronized void run(RunBudget budget) {
    boolean hasMore;
    do {
      hasMore = serveAll();
    } while (hasMore && budget.allowsMore());
  }

  /** Gives each route with work one pass. Returns true if a pass has ended at its limit. */
  private boolean serveAll() {
    Set<Long> withWork = new HashSet<>();
    List<Pass<?>> unfinished = new ArrayList<>();
    boolean hasMore = false;
    List<DeadLetterRoute> page = List.of();
    do {
      long after = page.isEmpty() ? 0 : page.get(page.size() - 1).id();
      page = transactions.read(() -> store.withWork(after, ROUTE_PAGE_SIZE));
      for (DeadLetterRoute route : page) {
        withWork.add(route.id());
        begin(route).ifPresent(unfinished::add);
        if (fillsTransaction(unfinished)) {
          hasMore |= finish(unfinished);
        }
      }
    } while (page.size() == ROUTE_PAGE_SIZE);
    hasMore |= finish(unfinished);
    remembered.keySet().retainAll(withWork);
    return hasMore;
  }

  /** Runs a pass up to its last batch. */
  private Optional<Pass<?>> begin(DeadLetterRoute route) {
    DeadLetterBackoff refusals =
        remembered.computeIfAbsent(route.id(), id -> new DeadLetterBackoff(ticker.nanos()));
    if (!refusals.begin(ticker.nanos())) {
      return Optional.empty();
    }
    try {
      Optional<Pass<?>> pass =
          read(() ->
                  route.source().kind() == ResourceKind.QUEUE
                      ? messages.open(route)
                      : events.open(route))
              .map(source -> new Pass<>(route, source, refusals));
      pass.ifPresent(Pass::begin);
      return pass;
    } catch (RestanteException failure) {
      postpone(route, failure);
      return Optional.empty();
    }
  }

  private static boolean fillsTransaction(List<Pass<?>> passes) {
    return passes.stream().mapToLong(pass -> Math.max(1, pass.tried)).sum() >= SHARED_LETTERS
        || passes.stream().mapToLong(pass -> pass.bytes).sum() >= BATCH_BYTES;
  }

  /** Ends the passes, and removes them from the list. Returns true if one has more to do. */
  private boolean finish(List<Pass<?>> passes) {
    commitTogether(passes.stream().filter(pass -> pass.uncommitted != null).toList());
    boolean hasMore = false;
    for (Pass<?> pass : passes) {
      try {
        hasMore |= pass.finish();
      } catch (RestanteException failure) {
        postpone(pass.route, failure);
      }
    }
    passes.clear();
    return hasMore;
  }

  /** A batch that is not committed here gets a transaction of its own. */
  private void commitTogether(List<Pass<?>> passes) {
    if (passes.size() < 2) {
      return;
    }
    try {
      List<Optional<Map<Long, RestanteException>>> refusals =
          transactions.moveTogether(
              passes.stream().<DeadLetterMoveCommand<?>>map(pass -> pass.uncommitted).toList());
      for (int i = 0; i < passes.size(); i++) {
        refusals.get(i).ifPresent(passes.get(i)::committed);
      }
    } catch (RuntimeException failure) {
      LOG.debugf(
          "Each route moves its dead letters alone, after a %s.",
          failure.getClass().getSimpleName());
    }
  }

  private static void postpone(DeadLetterRoute route, RestanteException failure) {
    LOG.debugf("The next run moves the dead letters to %s: %s", route.target(), failure.code());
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
    private boolean isComplete;
    private boolean hasFailed;

    /** The last batch, if it still needs its transaction. */
    private DeadLetterMoveCommand<T> uncommitted;

    Pass(DeadLetterRoute route, DeadLetterCursor<T> source, DeadLetterBackoff refusals) {
      this.route = route;
      this.source = source;
      this.from = source.source();
      this.refusals = refusals;
    }

    void begin() {
      attempt(
          () -> {
            while (!isComplete && mayContinue()) {
              commit();
              isComplete = movePage();
            }
          });
    }

    /** Returns true if the pass has ended at its limit. */
    boolean finish() {
      attempt(this::commit);
      if (isComplete) {
        refusals.complete(ticker.nanos());
      }
      if (hasFailed || tried == 0) {
        refusals.pause(hasFailed, ticker.nanos());
      }
      if (isComplete || problem != null) {
        report();
      }
      return !isComplete && problem == null && tried > 0;
    }

    private void attempt(Runnable step) {
      try {
        step.run();
      } catch (RestanteException refusal) {
        fail(refusal);
      } catch (RuntimeException failure) {
        FailureLog.failed("A move of dead letters", failure);
        fail(new RestanteException(ErrorCode.INTERNAL, "The move has failed. See the log."));
      }
    }

    private void fail(RestanteException cause) {
      problem = cause;
      hasFailed = true;
      isComplete = false;
      uncommitted = null;
    }

    private void commit() {
      if (uncommitted != null) {
        committed(retry.call(() -> transactions.move(uncommitted, source.afterwards())));
      }
    }

    void committed(Map<Long, RestanteException> refused) {
      uncommitted = null;
      refused.forEach(this::refuse);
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
        commit();
        prepareBatch(left);
      }
      return page.isLast() && left.isEmpty();
    }

    private void prepareBatch(Deque<T> left) {
      QueueAddress target = read(() -> routes.requireOpen(route, from));
      Map<T, ItemsCommand<EnqueueReceipt>> copies = new LinkedHashMap<>();
      // While a route has a problem, one dead letter is enough to find that it lasts.
      long end = bytes + (route.problem() != null && tried == 0 ? 1 : BATCH_BYTES);
      Iterator<DeadLetterCursor.Stored> stored =
          read(() -> source.read(List.copyOf(left), end - bytes)).iterator();
      while (stored.hasNext() && bytes < end) {
        T letter = left.remove();
        tried++;
        try {
          stored.next().decrypt().ifPresent(original -> copies.put(letter, send(original, target)));
        } catch (RestanteException refusal) {
          refuse(source.number(letter), refusal);
        }
      }
      if (!copies.isEmpty()) {
        uncommitted = new DeadLetterMoveCommand<>(source, copies, this::isCurrent);
      }
    }

    private ItemsCommand<EnqueueReceipt> send(DecryptedDeadLetter original, QueueAddress target) {
      ItemsCommand<EnqueueReceipt> send =
          queues.enqueue(
              route.runsAs(),
              original.copy(from, target),
              DefaultKey.NO_GROUP,
              original.content().verifiedSender());
      bytes += send.size().bytes();
      send.requireNotRefused();
      return send;
    }

    private boolean isCurrent() {
      return store.of(route.source()).stream().anyMatch(other -> other.id() == route.id());
    }

    private void refuse(long number, RestanteException refusal) {
      refusals.add(number, refusal, ticker.nanos());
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
