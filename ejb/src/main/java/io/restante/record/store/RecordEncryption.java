package io.restante.record.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.keys.KeyedDigest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** The encryption of values. A value is encrypted for its collection and its key. */
@ApplicationScoped
public class RecordEncryption implements EncryptedTable {
  @Inject private KeyRing keys;
  @Inject private RecordStore records;

  /**
   * A value to store.
   *
   * @param bytes its size before the encryption
   */
  public record Value(int bytes, EncryptedBody encrypted) {}

  public Value encrypt(RecordKey id, String value) {
    byte[] clear = value.getBytes(UTF_8);
    return new Value(clear.length, EncryptedBody.encrypt(keys, clear, purpose(id)));
  }

  /**
   * Returns the value of a record.
   *
   * @throws RestanteException STORAGE_DAMAGED if it cannot be decrypted
   */
  public String decrypt(RecordStore.WithValue record) {
    return record
        .value()
        .decrypt(keys, purpose(record.row().id()))
        .map(clear -> new String(clear, UTF_8))
        .orElseThrow(
            () ->
                new RestanteException(
                    ErrorCode.STORAGE_DAMAGED,
                    "The record cannot be decrypted. Replace or delete it."));
  }

  /** Returns the digest by which an inbox recognizes its input. */
  public KeyedDigest digest(RecordKey id, byte[] inputHash) {
    return keys.digest(purpose(id), inputHash);
  }

  @Override
  public String name() {
    return "record";
  }

  @Override
  public List<String> primaryKey() {
    return List.of("collection_id", "record_key");
  }

  @Override
  public int encryptAgain(RowKey row) {
    RecordKey id = new RecordKey(row.id(), row.key());
    return records
        .find(id)
        .map(
            record ->
                record
                    .value()
                    .encryptAgain(keys, purpose(id), value -> records.replaceValue(id, value)))
        .orElse(0);
  }

  private static String purpose(RecordKey id) {
    return "record " + id.collectionId() + " " + id.key();
  }
}
