package io.restante.engine.resource;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.error.NotFoundException;
import io.restante.platform.list.ListChunks;
import jakarta.annotation.Resource;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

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
  private static final int MAX_ENTRIES = 100_000;
  private static final int REFRESH_BATCH_SIZE = 1_000;

  /** The cached data of a resource. */
  public interface Entry {
    long id();
  }

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  private final Cache<A, E> entries =
      Caffeine.newBuilder()
          .maximumSize(MAX_ENTRIES)
          .expireAfterAccess(Duration.ofMinutes(5))
          .build();

  /** Reads the entry of a resource that exists. */
  protected abstract Optional<E> read(A address);

  /** Reads the entries of the resources that exist. */
  protected abstract List<E> read(Collection<Long> ids);

  /**
   * Returns the entry of a resource.
   *
   * @throws NotFoundException if there is no such resource
   */
  public E require(A address) {
    E known = entries.getIfPresent(address);
    if (known != null) {
      return known;
    }
    E found = read(address).orElseThrow(NotFoundException::new);
    entries.put(address, found);
    return found;
  }

  /**
   * Removes the entry of a resource now, and again when the transaction ends. Until then, other
   * transactions may read the old row and cache it.
   */
  public void forget(A address) {
    entries.invalidate(address);
    if (transaction.getTransactionStatus() == Status.STATUS_ACTIVE) {
      transaction.registerInterposedSynchronization(new EvictOnCompletion<>(entries, address));
    }
  }

  /** Removes the entries of resources that any node has deleted or changed. */
  public void forgetChanged() {
    List<Map.Entry<A, E>> known = List.copyOf(entries.asMap().entrySet());
    for (List<Map.Entry<A, E>> compared : ListChunks.of(known, REFRESH_BATCH_SIZE)) {
      Map<Long, E> present =
          read(compared.stream().map(entry -> entry.getValue().id()).toList()).stream()
              .collect(Collectors.toMap(Entry::id, Function.identity()));
      compared.stream()
          .filter(entry -> !entry.getValue().equals(present.get(entry.getValue().id())))
          .forEach(entry -> entries.asMap().remove(entry.getKey(), entry.getValue()));
    }
  }

  private record EvictOnCompletion<A>(Cache<A, ?> entries, A address) implements Synchronization {
    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
      entries.invalidate(address);
    }
  }
}
