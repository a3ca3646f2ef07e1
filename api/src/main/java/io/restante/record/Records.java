package io.restante.record;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import jakarta.ejb.Local;
import java.util.Optional;

/**
 * The records of Restante, for applications on the same server. Bound at {@code
 * java:global/restante/restante-ejb/RecordsBean!io.restante.record.Records}.
 *
 * <ul>
 *   <li><b>Transactions.</b> Each call joins the JTA transaction of the caller, and sees its
 *       earlier writes. Without a transaction, a write has one of its own.
 *   <li><b>Locks.</b> A write locks the collection until the transaction ends. Use mailboxes before
 *       records, and records before topics and queues. A read locks nothing: to change the value
 *       that you have read, pass its revision to the write.
 *   <li><b>Grants.</b> The caller needs {@code record:read} or {@code record:write}, as over REST.
 * </ul>
 *
 * <p>A refused call throws a {@link RestanteException}, which marks the transaction for rollback.
 * Every method can throw the codes that {@link io.restante.queue.Queues} lists.
 */
@Local
public interface Records {
  /**
   * Returns a record, or nothing if it does not exist or has expired.
   *
   * @throws RestanteException {@code STORAGE_DAMAGED} if its value cannot be decrypted
   */
  Optional<StoredRecord> get(Caller caller, RecordAddress record);

  /**
   * Creates or replaces a record.
   *
   * @param value a JSON value, as text. It is stored encrypted
   * @return the new revision
   * @throws RestanteException {@code REVISION_CONFLICT} if the condition is false; {@code
   *     RESOURCE_EXHAUSTED} if the collection is full
   */
  long put(Caller caller, RecordAddress record, String value, WriteOptions options);

  /**
   * Deletes a record, if it exists.
   *
   * @param ifRevision the revision that the record must have, or null for no condition
   * @throws RestanteException {@code REVISION_CONFLICT} if the condition is false
   */
  void delete(Caller caller, RecordAddress record, Long ifRevision);
}
