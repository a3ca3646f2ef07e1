package io.restante.engine.consistency;

import io.restante.engine.resource.NameRange;
import io.restante.platform.database.TransactionRetry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the counters of resources with their rows, and marks the inconsistent resources. Each
 * resource takes its own statement.
 */
@ApplicationScoped
public class ConsistencyCheck {
  private static final int MAX_RESOURCES = 100;
  private static final long MAX_ROWS = 200_000;

  @Inject private ConsistencyTransaction transaction;
  @Inject private TransactionRetry retry;
  @Inject private Clock clock;

  private volatile Instant lastEnd;

  /**
   * The result of one batch.
   *
   * @param checked how many resources were compared
   * @param found the resources that need a repair, and those with missing bodies
   * @param position where the next batch begins
   * @param hasMore whether there may be a next batch
   */
  public record Batch<F extends ResourceTotals<F>>(
      long checked, List<CounterComparison<F>> found, long position, boolean hasMore) {}

  /**
   * Compares one batch: up to 100 resources, or about 200,000 rows.
   *
   * @param domain null for all domains
   * @param after the position of the previous batch, or 0
   */
  public <F extends ResourceTotals<F>> Batch<F> run(
      CountStore<F> resources, String domain, NameRange names, long after) {
    List<Long> ids = transaction.ids(resources, domain, names, after, MAX_RESOURCES);
    List<CounterComparison<F>> found = new ArrayList<>();
    long position = after;
    long checked = 0;
    long rows = 0;
    for (long id : ids) {
      if (rows >= MAX_ROWS) {
        return new Batch<>(checked, found, position, true);
      }
      Optional<CounterComparison<F>> compared = transaction.compare(resources, id);
      rows += compared.map(CounterComparison::rowsRead).orElse(0L);
      compared.flatMap(first -> finding(resources, id, first)).ifPresent(found::add);
      position = id;
      checked++;
    }
    return new Batch<>(checked, found, position, ids.size() == MAX_RESOURCES);
  }

  /** Compares one resource as a batch does. Returns true if the batch would list it. */
  <F extends ResourceTotals<F>> boolean findsFault(CountStore<F> resources, long id) {
    return transaction
        .compare(resources, id)
        .flatMap(first -> finding(resources, id, first))
        .isPresent();
  }

  private <F extends ResourceTotals<F>> Optional<CounterComparison<F>> finding(
      CountStore<F> resources, long id, CounterComparison<F> unlocked) {
    return (unlocked.needsRepair() ? confirm(resources, id) : Optional.of(unlocked))
        .filter(each -> each.needsRepair() || each.missingBodies() > 0);
  }

  /** Compares one resource under its lock, and marks it if it is inconsistent. */
  public <F extends ResourceTotals<F>> Optional<CounterComparison<F>> confirm(
      CountStore<F> resources, long id) {
    return retry.call(() -> transaction.confirm(resources, id));
  }

  /** Returns when this node last compared all resources, or null if it has not yet. */
  public Instant lastEnd() {
    return lastEnd;
  }

  void noteEnd() {
    lastEnd = clock.instant();
  }
}
