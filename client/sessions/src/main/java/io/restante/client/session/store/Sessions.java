package io.restante.client.session.store;

import io.restante.error.ErrorCode;

/** The table {@code session}, with at most one session for each peer. */
public final class Sessions {
  /**
   * @param bytes the session, or null if the peer has none
   * @param isReset whether the next send replaces the session
   */
  public record Session(byte[] bytes, boolean isReset) {
    public boolean canEncrypt() {
      return bytes != null && !isReset;
    }
  }

  private final StoreConnection sql;
  private final RowCipher cipher;

  Sessions(StoreConnection sql, RowCipher cipher) {
    this.sql = sql;
    this.cipher = cipher;
  }

  public Session of(String peer) {
    return sql.find(
            "SELECT * FROM session WHERE peer = ?",
            row -> new Session(cipher.decrypt(row), row.getBoolean("is_reset")),
            peer)
        .orElse(new Session(null, false));
  }

  public void put(String peer, Session session) {
    sql.update(
        "REPLACE INTO session (peer, is_reset, content) VALUES (?, ?, ?)",
        peer,
        session.isReset(),
        cipher.encrypt("session/" + peer, session.bytes()));
  }

  /**
   * Marks the session for replacement, or deletes it if it is damaged. Returns false if there is
   * none.
   */
  public boolean reset(String peer) {
    try {
      return of(peer).bytes() != null
          && sql.update("UPDATE session SET is_reset = 1 WHERE peer = ?", peer) > 0;
    } catch (StoreException failure) {
      if (failure.code() != ErrorCode.STORAGE_DAMAGED) {
        throw failure;
      }
      return sql.update("DELETE FROM session WHERE peer = ?", peer) > 0;
    }
  }
}
