package io.restante.engine.prepared;

import io.restante.engine.resource.ResourceId;
import io.restante.error.RestanteException;
import jakarta.persistence.PersistenceException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the {@linkplain PreparedCommit prepared commits} that one transaction adds and ends, and
 * writes their rows and reservations. Without any, it sends no statement.
 */
public final class PreparedCommitChanges {
  /** The SQL state of transactions that are repeated. */
  private static final String SERIALIZATION_FAILURE = "40001";

  private final PreparedStore store;
  private final List<PreparedStore.NumberedPart> added = new ArrayList<>();
  private final Set<CommitId> ended = new LinkedHashSet<>();
  private final Set<CommitId> uncertain = new HashSet<>();
  private final Map<ResourceId, SendReservations> changed = new HashMap<>();
  private final Map<ItemId, CommitId> takenIds = new HashMap<>();
  private final Set<ResourceId> withKnownIds = new HashSet<>();
  private Set<CommitId> existing;
  private int endedParts;
  private RestanteException contradiction;

  private record ItemId(ResourceId target, String id) {}

  public PreparedCommitChanges(PreparedStore store) {
    this.store = store;
  }

  /** Throws {@link ReservedIdException} if a prepared commit has an id in a locked resource. */
  public void requireFreeId(ResourceId target, SendReservations reservations, String id) {
    if (reservations.isEmpty()) {
      return;
    }
    if (withKnownIds.add(target)) {
      store
          .itemIds(target, reservations.byCommit().keySet())
          .forEach(taken -> takenIds.put(new ItemId(target, taken.getKey()), taken.getValue()));
    }
    CommitId holder = takenIds.get(new ItemId(target, id));
    if (holder != null && !ended.contains(holder)) {
      throw new ReservedIdException();
    }
  }

  public void add(
      PreparedCommit commit,
      List<PreparedPartRow> parts,
      Map<ResourceId, SendReservations> targets) {
    for (int i = 0; i < parts.size(); i++) {
      PreparedPartRow part = parts.get(i);
      added.add(new PreparedStore.NumberedPart(commit, i, part));
      if (part.itemId() != null) {
        takenIds.put(new ItemId(part.resource(), part.itemId()), commit.id());
      }
    }
    changed.putAll(targets);
  }

  /** Declares a commit that another transaction may have ended. */
  public void expectUncertain(CommitId id) {
    uncertain.add(id);
  }

  /**
   * Returns false if a commit has ended. Its resources must be locked. A commit that was not
   * declared as uncertain is taken to exist, and {@link #write} finds out if it does not.
   */
  public boolean exists(CommitId id) {
    if (existing == null) {
      existing = store.existing(uncertain);
    }
    return !ended.contains(id) && (!uncertain.contains(id) || existing.contains(id));
  }

  /** Deletes a commit, and frees its room. */
  public void end(CommitId id, int parts, Map<ResourceId, SendReservations> targets) {
    ended.add(id);
    endedParts += parts;
    targets.values().forEach(reservations -> reservations.remove(id));
    changed.putAll(targets);
  }

  /** Lets {@link #write} fail, because only a part of a commit has ended. */
  public void fail(RestanteException refusal) {
    contradiction = refusal;
  }

  /** Writes the changes. Only the transaction that deletes the rows of a commit may end it. */
  public void write() {
    if (contradiction != null) {
      throw contradiction;
    }
    if (!ended.isEmpty() && store.delete(ended) != endedParts) {
      throw new PersistenceException(
          new SQLTransactionRollbackException(
              "Another transaction has ended a prepared commit.", SERIALIZATION_FAILURE));
    }
    if (!added.isEmpty()) {
      store.insert(added);
    }
    changed.forEach((target, reservations) -> store.save(target, reservations));
  }
}
