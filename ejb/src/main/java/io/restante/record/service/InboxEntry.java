package io.restante.record.service;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyedDigest;
import io.restante.record.WriteOptions;
import io.restante.record.store.RecordEncryption;
import io.restante.record.store.RecordKey;
import io.restante.record.store.RecordRow;
import java.util.Optional;

/**
 * Deduplicates the input of an atomic command, by a record in a key-value collection. The value of
 * the record is the receipt of the command.
 */
public final class InboxEntry {
  /** More than the receipt of 100 members needs. */
  private static final int MAX_RECEIPT_BYTES = 64 << 10;

  private final RecordKey id;
  private final KeyedDigest digest;
  private final RecordEncryption encryption;

  InboxEntry(RecordKey id, byte[] inputHash, RecordEncryption encryption) {
    this.id = id;
    this.digest = encryption.digest(id, inputHash);
    this.encryption = encryption;
  }

  public ResourceId collection() {
    return id.collection();
  }

  public void declare(UnitOfWork work) {
    LockedCollections.of(work).expect(id, MAX_RECEIPT_BYTES);
  }

  /**
   * Returns the receipt if the input was handled.
   *
   * @throws RestanteException CONFLICT if the record belongs to other input, or no inbox wrote it
   */
  public Optional<String> receipt(UnitOfWork work) {
    LockedCollections collections = LockedCollections.of(work);
    Optional<RecordRow> record = collections.find(id);
    if (record.isEmpty()) {
      return Optional.empty();
    }
    byte[] stored = record.get().digest();
    if (stored == null) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The key of the inbox belongs to an ordinary record. Use another key.");
    }
    if (!digest.recognizes(stored)) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          digest.whyUnrecognized(
              stored,
              "The inbox has handled other input with this key. Use another key. If the members"
                  + " differ between runs of your handler, always send a digest."));
    }
    return Optional.of(encryption.decrypt(collections.withValue(id)));
  }

  /**
   * Stores the receipt.
   *
   * @throws RestanteException RESOURCE_EXHAUSTED or VALIDATION_FAILED if it does not fit
   */
  public void store(UnitOfWork work, String receipt) {
    LockedCollections.of(work)
        .put(id, encryption.encrypt(id, receipt), WriteOptions.NONE, digest.toBytes());
  }
}
