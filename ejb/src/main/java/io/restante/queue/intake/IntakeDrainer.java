package io.restante.queue.intake;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.platform.keys.KeyedDigest;
import io.restante.queue.store.MessageChangeSet;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ProducerMessageId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Completes the sends that bypassed the lock of a queue: moves their messages from the staging
 * table of {@link IntakeStore} into the locked queue, in the order of {@link IntakeRow#number}.
 * Drops duplicates, and gives a message a new id if a different message has its id. The messages
 * are stored and their rows are deleted in one transaction, so a crash leaves each message in one
 * place.
 *
 * @param checksIds false if a duplicate id may fail the transaction, which is then retried
 */
public record IntakeDrainer(
    IntakeStore store,
    MessageStore messages,
    MessageEncryption encryption,
    MessageChangeSet changes,
    boolean checksIds) {
  /** The greatest number of rows that are read at once. */
  public static final int PAGE_SIZE = 256;

  private static final Logger LOG = Logger.getLogger("io.restante.queue.intake.Intake");

  /** The most bytes of bodies that are read or written at once. */
  private static final int PAGE_BYTES = 4 << 20;

  /**
   * Takes in rows until none is left, or until one is not accepted. Writes their messages. Returns
   * true if rows remain.
   *
   * @param firstPage how many rows are worth reading at first
   * @param taker adds the message of a row to the changes
   */
  public boolean takeIn(
      long queueId, int firstPage, Predicate<IntakeRow> accepts, Consumer<IntakeRow> taker) {
    for (int limit = firstPage; ; limit = PAGE_SIZE) {
      List<IntakeStore.StoredRow> page = store.page(queueId, limit, PAGE_BYTES / PAGE_SIZE);
      Map<String, byte[]> digests = checksIds ? digestsOfTakenIds(page) : new HashMap<>();
      int taken = 0;
      long bytes = 0;
      while (taken < page.size() && bytes < PAGE_BYTES && accepts.test(page.get(taken).row())) {
        IntakeRow row = page.get(taken++).row();
        storable(withBody(row), digests).ifPresent(taker);
        bytes += row.terms().bytes();
      }
      if (taken > 0) {
        changes.write();
        store.delete(page.subList(0, taken));
      }
      if (bytes < PAGE_BYTES && taken < limit) {
        return taken < page.size();
      }
    }
  }

  /** Returns true if the intake has a message with this id. */
  public boolean has(ProducerMessageId id) {
    return store.find(id).isPresent();
  }

  private Map<String, byte[]> digestsOfTakenIds(List<IntakeStore.StoredRow> page) {
    Map<String, byte[]> digests = new HashMap<>();
    messages
        .sent(page.stream().map(stored -> id(stored.row())).toList())
        .forEach(earlier -> digests.put(earlier.messageId(), earlier.contentHash()));
    return digests;
  }

  private IntakeRow withBody(IntakeRow row) {
    return row.body() != null
        ? row
        : store.withNumber(row.queueId(), row.number()).stream()
            .map(IntakeStore.StoredRow::row)
            .filter(found -> found.messageId().equals(row.messageId()))
            .findAny()
            .orElseThrow();
  }

  /**
   * Returns the row as it can be stored, or nothing if the queue has the same message. A generated
   * id is taken only if its sender has used it for another send, before its commit.
   *
   * <p>The body gets the current key, because the table of bodies may no longer be known to need an
   * earlier one. A damaged body stays as it is, and the receive parks its message.
   */
  public Optional<IntakeRow> storable(IntakeRow row, Map<String, byte[]> digests) {
    KeyedDigest digest = row.terms().digest();
    byte[] earlier = digests.putIfAbsent(row.messageId(), digest.toBytes());
    if (earlier == null) {
      return Optional.of(
          encryption.hasEarlierKey(row.body()) ? encryptedFor(row.messageId(), row) : row);
    }
    if (digest.recognizes(earlier)) {
      return Optional.empty();
    }
    String id = UuidCreator.getTimeOrderedEpochFast().toString();
    LOG.warnf(
        "Another message of the queue with the id %d has taken the generated id %s. The message of the application gets the id %s.",
        row.queueId(), row.messageId(), id);
    return Optional.of(encryptedFor(id, row));
  }

  private IntakeRow encryptedFor(String id, IntakeRow row) {
    return row.with(id, encryption.encryptFor(id, id(row), row.body()).orElse(row.body()));
  }

  private static ProducerMessageId id(IntakeRow row) {
    return new ProducerMessageId(row.queueId(), row.messageId());
  }
}
