package io.restante.engine.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets a {@link UnitOfWork} roll back to an earlier state. A command that must do everything or
 * nothing sets a savepoint before its first change.
 *
 * <p>A savepoint covers memory only. So nothing may be written to the database until the command is
 * complete or rolled back.
 */
public final class UnitOfWorkSavepoint {
  private final List<Runnable> restores = new ArrayList<>();

  /** Restores the elements of a collection. */
  public <T> void keep(Collection<T> elements) {
    List<T> kept = new ArrayList<>(elements);
    onRollback(
        () -> {
          elements.clear();
          elements.addAll(kept);
        });
  }

  /** Restores the entries of a map. */
  public <K, V> void keep(Map<K, V> entries) {
    Map<K, V> kept = new LinkedHashMap<>(entries);
    onRollback(
        () -> {
          entries.clear();
          entries.putAll(kept);
        });
  }

  /** Adds an action that restores the present state of a participant. */
  public void onRollback(Runnable action) {
    restores.add(action);
  }

  /** Restores the state in which the savepoint was set. */
  public void rollback() {
    restores.forEach(Runnable::run);
  }
}
