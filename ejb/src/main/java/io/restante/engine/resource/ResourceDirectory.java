package io.restante.engine.resource;

import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.platform.change.CacheSource;
import io.restante.platform.change.Change;
import io.restante.platform.change.ChangeLog;
import io.restante.platform.change.ChangeTracker;
import io.restante.platform.change.TrackedCache;
import io.restante.platform.config.DedicatedExecutor;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds resources of one kind by their address, and caches the data that a command needs before it
 * locks the resource. If another node deletes or changes a resource, its entry is outdated for up
 * to two seconds. A change of the protection is promised only after these two seconds.
 *
 * <p>The id of a deleted resource is never used again, so a request with an outdated entry finds no
 * row. But a new resource may have the address by then. So such a request looks the address up once
 * more: a read by {@link #withEntry}, and a write by building its command again.
 *
 * @param <A> the address
 * @param <E> the entry
 */
public abstract class ResourceDirectory<A, E extends ResourceDirectory.Entry> {
  /** The cached data of a resource. */
  public interface Entry {
    long id();
  }

  /** The cursors and tokens of a new resource are not valid for the id of a deleted one. */
  private static final Set<ErrorCode> REFUSALS_OF_OUTDATED_ENTRY =
      EnumSet.of(ErrorCode.NOT_FOUND, ErrorCode.CURSOR_INVALID, ErrorCode.TOKEN_INVALID);

  @Inject @DedicatedExecutor private ManagedExecutorService executor;
  @Inject private ChangeTracker tracker;
  @Inject private ChangeLog log;

  private final ResourceKind kind;
  private TrackedCache<A, E> entries;

  protected ResourceDirectory(ResourceKind kind) {
    this.kind = kind;
  }

  @PostConstruct
  protected void createCache() {
    entries = tracker.newCache(new Source());
  }

  /** Reads the entry of a resource that exists, outside the caller's transaction. */
  protected abstract Optional<E> read(A address);

  /** Reads the resources that exist. After a restore, an id may have another address. */
  protected abstract Map<A, E> read(Collection<Long> ids);

  /**
   * Returns the entry of a resource.
   *
   * @throws NotFoundException if there is no such resource
   */
  public E require(A address) {
    return entries.get(address).orElseThrow(NotFoundException::new);
  }

  /**
   * Reads the entry from the database, for a stream or link that keeps the id as long as it is
   * open.
   *
   * @throws NotFoundException if there is no such resource
   */
  public E requireCurrent(A address) {
    return entries.load(address).orElseThrow(NotFoundException::new);
  }

  /**
   * Runs a request with an entry. If it is refused, and the resource of the entry is deleted, runs
   * the lookup and the request once more.
   *
   * @param lookup checks the grants, and returns the result of {@link #require}
   * @param request changes nothing if it is refused, and does not mark a transaction for rollback
   */
  public <T> T withEntry(A address, Supplier<E> lookup, Function<E, T> request) {
    return withEntry(address, lookup, request, result -> false);
  }

  /**
   * Does the same for a request that a deleted resource does not refuse, such as a count.
   *
   * @param isSuspect returns true for a result that a deleted resource would give. Such a result
   *     costs one more statement
   */
  public <T> T withEntry(
      A address, Supplier<E> lookup, Function<E, T> request, Predicate<T> isSuspect) {
    E entry = lookup.get();
    T result;
    try {
      result = request.apply(entry);
    } catch (RestanteException refusal) {
      if (mayBeOutdated(refusal) && isDeleted(address, entry)) {
        return request.apply(lookup.get());
      }
      throw refusal;
    }
    return isSuspect.test(result) && isDeleted(address, entry)
        ? request.apply(lookup.get())
        : result;
  }

  /** Does {@link #withEntry} for a request that completes later. An executor may repeat it. */
  public <T> CompletionStage<T> withEntryAsync(
      A address, Supplier<E> lookup, Function<E, CompletionStage<T>> request) {
    Supplier<CompletionStage<T>> again = () -> request.apply(lookup.get());
    E entry = lookup.get();
    try {
      return request
          .apply(entry)
          .exceptionallyCompose(failure -> afterFailure(address, entry, failure, again));
    } catch (RestanteException refusal) {
      if (mayBeOutdated(refusal) && isDeleted(address, entry)) {
        return again.get();
      }
      throw refusal;
    }
  }

  /** Leaves the thread that has failed the request, because it may serve a whole batch. */
  private <T> CompletionStage<T> afterFailure(
      A address, E entry, Throwable failure, Supplier<CompletionStage<T>> again) {
    CompletionStage<T> failed = CompletableFuture.failedStage(failure);
    return mayBeOutdated(failure instanceof CompletionException ? failure.getCause() : failure)
        ? CompletableFuture.completedStage(entry)
            .thenComposeAsync(used -> isDeleted(address, used) ? again.get() : failed, executor)
        : failed;
  }

  private static boolean mayBeOutdated(Throwable failure) {
    return failure instanceof RestanteException refusal
        && REFUSALS_OF_OUTDATED_ENTRY.contains(refusal.code());
  }

  private boolean isDeleted(A address, E used) {
    return entries.load(address).filter(current -> current.id() == used.id()).isEmpty();
  }

  /**
   * Records that the current transaction changes or deletes a resource. After its commit, all nodes
   * evict the entry, and notify the consumers that wait for the resource.
   */
  public void changed(long id) {
    log.record(kind.resource(id).change());
  }

  /**
   * Removes an entry on this node only, because it may be outdated. For example, a new resource may
   * have the address of one that another node has just deleted.
   */
  public void forget(A address) {
    entries.invalidate(address);
  }

  private final class Source implements CacheSource<A, E> {
    @Override
    public Optional<E> load(A address) {
      return read(address);
    }

    @Override
    public Map<A, E> reload(Map<A, E> cached) {
      return read(cached.values().stream().map(Entry::id).distinct().toList());
    }

    @Override
    public Change evictedBy(A address, E entry) {
      return kind.resource(entry.id()).change();
    }

    @Override
    public boolean cachesAbsence() {
      return false;
    }

    @Override
    public boolean isPolled() {
      return true;
    }
  }
}
