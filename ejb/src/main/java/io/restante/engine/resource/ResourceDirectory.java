package io.restante.engine.resource;

import io.restante.error.NotFoundException;
import io.restante.platform.change.CacheSource;
import io.restante.platform.change.Change;
import io.restante.platform.change.ChangeLog;
import io.restante.platform.change.ChangeTracker;
import io.restante.platform.change.TrackedCache;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * Finds resources of one kind by their address, and caches the data that a command needs before it
 * locks the resource. If another node deletes or changes a resource, its entry is outdated for up
 * to two seconds. This is harmless: the id of a deleted resource is never used again, so the
 * command finds no row to lock. A change of the protection is promised only after these two
 * seconds.
 *
 * @param <A> the address
 * @param <E> the entry
 */
public abstract class ResourceDirectory<A, E extends ResourceDirectory.Entry> {
  /** The cached data of a resource. */
  public interface Entry {
    long id();
  }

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
