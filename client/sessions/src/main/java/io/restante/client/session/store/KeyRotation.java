package io.restante.client.session.store;

import io.restante.client.session.key.RotationPhase;
import io.restante.error.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Replaces key n by key n + 1. Each step is one transaction. A step that creates or removes a key
 * begins after its phase has committed, and can be repeated after a crash.
 */
public final class KeyRotation {
  private static final String KEY_CHECK = "store_state";
  private static final List<String> TABLES =
      List.of("session", "sent_message", "received_message", "finalized_message");

  private record Row(String table, long id, String name, byte[] content) {}

  private final StoreConnection sql;
  private final StoreState state;
  private final RowCipher cipher;

  KeyRotation(StoreConnection sql, StoreState state, RowCipher cipher) {
    this.sql = sql;
    this.state = state;
    this.cipher = cipher;
  }

  /** Fails at the start for wrong keys, with which the client would reject every envelope. */
  void requireCurrentKey() {
    sql.transaction(
        () -> {
          if (state.currentKey() == 0) {
            useNextKey(RotationPhase.STABLE);
          }
          return cipher.decrypt(KEY_CHECK, state.keyCheck());
        });
  }

  /** Begins a rotation unless one is running, and runs one step. Returns the phase afterwards. */
  public RotationPhase begin(int limit) {
    sql.transaction(
        () ->
            state.phase() == RotationPhase.STABLE
                ? state.enter(RotationPhase.PREPARING)
                : state.phase());
    return resume(limit);
  }

  /** Runs one step, which changes at most {@code limit} rows. Returns the phase afterwards. */
  public RotationPhase resume(int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("limit must be positive.");
    }
    return sql.transaction(
        () ->
            switch (state.phase()) {
              case STABLE -> RotationPhase.STABLE;
              case PREPARING -> useNextKey(RotationPhase.MIGRATING);
              case MIGRATING -> migrate(limit);
              case RETIRING -> retire();
            });
  }

  private RotationPhase useNextKey(RotationPhase next) {
    int number = state.currentKey() + 1;
    cipher.createKey(number);
    state.useKey(number, cipher.encrypt(KEY_CHECK, new byte[0], number));
    return state.enter(next);
  }

  /** Passes over damaged rows, and fails when only these are left. Reads one row at a time. */
  private RotationPhase migrate(int limit) {
    int migrated = 0;
    StoreException damage = null;
    for (String table : TABLES) {
      for (Row row = withOldKey(table, 0);
          row != null && migrated < limit;
          row = withOldKey(table, row.id())) {
        try {
          encryptAgain(row);
          migrated++;
        } catch (StoreException failure) {
          if (failure.code() != ErrorCode.STORAGE_DAMAGED) {
            throw failure;
          }
          damage = failure;
        }
      }
    }
    if (migrated > 0) {
      return RotationPhase.MIGRATING;
    }
    if (damage != null) {
      throw damage;
    }
    return state.enter(RotationPhase.RETIRING);
  }

  private void encryptAgain(Row row) {
    byte[] content = cipher.encrypt(row.name(), cipher.decrypt(row.name(), row.content()));
    sql.update("UPDATE " + row.table() + " SET content = ? WHERE rowid = ?", content, row.id());
  }

  private RotationPhase retire() {
    if (TABLES.stream().anyMatch(table -> withOldKey(table, 0) != null)) {
      return state.enter(RotationPhase.MIGRATING);
    }
    cipher.removeKey(state.currentKey() - 1);
    return state.enter(RotationPhase.STABLE);
  }

  /** Returns the next row that has the old key, or null. */
  private Row withOldKey(String table, long after) {
    byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(state.currentKey() - 1).array();
    return sql.find(
            "SELECT rowid, name, content FROM "
                + table
                + " WHERE substr(content, 2, 4) = ? AND rowid > ? ORDER BY rowid LIMIT 1",
            row -> new Row(table, row.getLong(1), row.getString(2), row.getBytes(3)),
            key,
            after)
        .orElse(null);
  }
}
