package io.restante.engine.command;

import io.restante.engine.resource.ResourceId;
import io.restante.platform.config.HeapShare;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the state of each resource after this node has committed a change of it, so that the next
 * transaction reads less. Everything is in the database, too.
 *
 * <p>Each commit that changes a resource gives it a new stamp. If the locked resource has the stamp
 * of the cached state, no other transaction has changed it, and the state is true. A transaction
 * takes the state out, and puts it back after its commit. So no state is left after any other end.
 *
 * <p>All states together have a limit. Beyond it, the state that was not used for the longest time
 * is dropped.
 */
@ApplicationScoped
public class ResourceStateCache {
  private static final long MAX_BYTES = HeapShare.REMEMBERED.bytes();

  private final Map<ResourceId, State> states = new LinkedHashMap<>();
  private long bytes;

  /** The state of a resource after a commit. */
  public interface State {
    long stamp();

    /** Returns about how much memory the state needs. It must not change while it is stored. */
    long bytes();
  }

  /** Returns and removes the state of a locked resource, if it is still true. */
  public synchronized <S extends State> Optional<S> take(
      ResourceId resource, long stamp, Class<S> type) {
    State state = states.remove(resource);
    if (state == null) {
      return Optional.empty();
    }
    bytes -= state.bytes();
    return state.stamp() == stamp ? Optional.of(type.cast(state)) : Optional.empty();
  }

  /** Stores a state after the commit of its transaction. */
  public synchronized void put(ResourceId resource, State state) {
    State earlier = states.put(resource, state);
    bytes += state.bytes() - (earlier == null ? 0 : earlier.bytes());
    Iterator<State> oldest = states.values().iterator();
    while (bytes > MAX_BYTES && oldest.hasNext()) {
      bytes -= oldest.next().bytes();
      oldest.remove();
    }
  }
}
