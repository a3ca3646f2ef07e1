package io.restante.platform.format1;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/**
 * The delivery tokens of format 1. They have the version of a lease instead of its fence. The table
 * {@code format_1_lease} has both for each message that was leased during the upgrade. It never
 * changes afterwards, so reads take no lock.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class Format1Leases {
  /** The length of a token: a sequence, a lease version and a generation. */
  public static final int TOKEN_BYTES = Long.BYTES + Long.BYTES + Integer.BYTES;

  @PersistenceContext private EntityManager entities;

  /**
   * Returns the fence of a lease. If it ended before the upgrade, returns 0, which no lease has.
   */
  public long fence(long queueId, long sequence, long leaseVersion) {
    List<?> fences =
        entities
            .createNativeQuery(
                "SELECT fence FROM format_1_lease"
                    + " WHERE queue_id = ?1 AND sequence = ?2 AND lease_version = ?3")
            .setFlushMode(FlushModeType.COMMIT)
            .setParameter(1, queueId)
            .setParameter(2, sequence)
            .setParameter(3, leaseVersion)
            .getResultList();
    return fences.isEmpty() ? 0 : ((Number) fences.get(0)).longValue();
  }
}
