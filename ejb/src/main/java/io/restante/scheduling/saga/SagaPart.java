package io.restante.scheduling.saga;

import io.restante.access.Caller;
import io.restante.engine.body.EncryptedBody;
import io.restante.platform.database.ResultRow;
import io.restante.platform.keys.KeyedDigest;
import java.sql.SQLException;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * The data of a saga, one of its steps, or the item of its deadline.
 *
 * @param step the name of a step, or null
 * @param runsAs the principal that stored the part
 * @param bytes the size of the content before its encryption. 0 for a step without an undo item
 * @param content null if it was not read
 */
record SagaPart(
    Key key,
    Instant recordedAt,
    String step,
    Caller runsAs,
    int bytes,
    byte[] digest,
    EncryptedBody content) {
  static final int DATA = 0;
  static final int LAST_STEP = 100;
  static final int DEADLINE = 101;

  /** The primary key of a part. */
  record Key(long sagaId, int number) {}

  /**
   * A part of a request. A step gets its number under the lock.
   *
   * @param formerDigest the digest that earlier builds stored for the undo item of a step
   */
  record Draft(
      String step,
      Caller runsAs,
      int bytes,
      KeyedDigest digest,
      Supplier<KeyedDigest> formerDigest,
      EncryptedBody content) {
    /** Returns true if a stored step has the same undo item as this one. */
    boolean repeats(SagaPart stored) {
      return digest.recognizes(stored.digest())
          || (bytes > 0 && formerDigest.get().recognizes(stored.digest()));
    }

    SagaPart at(long sagaId, int number, Instant now) {
      return new SagaPart(
          new Key(sagaId, number), now, step, runsAs, bytes, digest.toBytes(), content);
    }
  }

  static SagaPart read(ResultRow row) throws SQLException {
    return new SagaPart(
        new Key(row.number(), row.integer()),
        row.instant(),
        row.text(),
        new Caller(row.text()),
        row.integer(),
        row.bytes(),
        EncryptedBody.of(row));
  }
}
