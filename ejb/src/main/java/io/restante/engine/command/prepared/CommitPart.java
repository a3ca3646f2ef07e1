package io.restante.engine.command.prepared;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.prepared.PreparedPartRow;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.keys.KeyedDigest;
import java.util.List;

/**
 * One send or acknowledgement of a {@linkplain io.restante.engine.prepared.PreparedCommit prepared
 * commit}. It has passed its checks, so nothing may refuse it any more.
 */
public interface CommitPart {
  ResourceId resource();

  PreparedPartRow row();

  /** Follows the checks of all parts of the commit. Returns the part as it is stored. */
  default CommitPart hold(UnitOfWork work) {
    return this;
  }

  /** Declares the rows that a finish or an abort needs. */
  default void declare(UnitOfWork work) {}

  /** An acknowledgement. Its {@link #hold} pins the lease. */
  interface Pinned extends CommitPart {
    /**
     * Returns false if the pin is gone, as after a new generation of its group.
     *
     * @throws io.restante.error.RestanteException NOT_FOUND if the source is deleted, or
     *     RECOVERY_REQUIRED
     */
    boolean isPinned(UnitOfWork work);

    /** Ends the pin as a settlement ends a lease. */
    void settle(UnitOfWork work, CommitOutcome ending);
  }

  /**
   * What a send takes in its target.
   *
   * @param key the sends with one key keep their order. Null if it has none
   * @param bytes its size, as quotas count it
   */
  record Claim(String itemId, KeyedDigest digest, String key, int bytes) {}

  /** A send. */
  interface Send extends CommitPart {
    Claim claim();

    /**
     * Returns the reservations of the target.
     *
     * @throws io.restante.error.RestanteException NOT_FOUND if it is deleted, or RECOVERY_REQUIRED
     */
    SendReservations reservations(UnitOfWork work);

    /** Stores the message, without a check of grants, settings or room. */
    void store(UnitOfWork work);
  }

  /** Reads the parts of one kind of resource. */
  interface Reader {
    ResourceKind kind();

    /** Returns the parts in one resource, or none if it is deleted. Takes no lock. */
    List<CommitPart> read(long resourceId, List<PreparedPartRow> rows);
  }
}
