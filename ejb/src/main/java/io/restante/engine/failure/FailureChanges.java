package io.restante.engine.failure;

import io.restante.engine.command.UnitOfWorkSavepoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the changes of one transaction to a {@link FailureDetailStore}, and writes them
 * together.
 */
public final class FailureChanges {
  private final FailureDetailStore table;
  private final Map<FailureKey, String> stored = new LinkedHashMap<>();
  private final List<FailureKey> deleted = new ArrayList<>();

  public FailureChanges(FailureDetailStore table) {
    this.table = table;
  }

  /** Stores the detail of a new dead letter, unless it is null. */
  public void store(FailureKey failure, String detail) {
    if (detail != null) {
      stored.put(failure, detail);
    }
  }

  /** Deletes the detail of a dead letter that has ended. */
  public void delete(long resourceId, long position) {
    stored
        .keySet()
        .removeIf(each -> each.resourceId() == resourceId && each.position() == position);
    deleted.add(new FailureKey(resourceId, position, 0));
  }

  public void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    savepoint.keep(stored);
    savepoint.keep(deleted);
  }

  public void write() {
    table.delete(deleted);
    table.store(stored);
    deleted.clear();
    stored.clear();
  }
}
