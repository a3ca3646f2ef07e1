package io.restante.engine.idempotency;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Buffers the {@link StoredReceive} rows of one transaction, either of queues or of groups. It
 * reads the declared rows together, and inserts the new rows together.
 */
public final class StoredReceiveBuffer {
  private final StoredReceiveStore store;
  private final Set<StoredReceive.Key> expected = new HashSet<>();
  private final Map<StoredReceive.Key, StoredReceive> known = new HashMap<>();
  private final List<StoredReceive> added = new ArrayList<>();

  public StoredReceiveBuffer(StoredReceiveStore store) {
    this.store = store;
  }

  /** Declares a receive that can be repeated. */
  public void expect(StoredReceive.Key key) {
    expected.add(key);
  }

  /** Reads the declared receives. Their queues or groups must be locked. */
  public void read() {
    if (!expected.isEmpty()) {
      store.find(expected).forEach(receive -> known.put(receive.key(), receive));
    }
  }

  public Optional<StoredReceive> find(StoredReceive.Key key) {
    return Optional.ofNullable(known.get(key));
  }

  public void add(StoredReceive receive) {
    known.put(receive.key(), receive);
    added.add(receive);
  }

  public void write() {
    if (!added.isEmpty()) {
      store.insert(added);
      added.clear();
    }
  }
}
