package io.restante.client.session.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;

/** A table of pending messages. In queries, a null peer selects all peers. */
public abstract sealed class MessageTable permits SentMessages, ReceivedMessages {
  final StoreConnection sql;
  private final String table;
  private final RowCipher cipher;
  private final InstantSource clock;

  MessageTable(String table, StoreConnection sql, RowCipher cipher, InstantSource clock) {
    this.table = table;
    this.sql = sql;
    this.cipher = cipher;
    this.clock = clock;
  }

  /** Inserts a message, and returns its sequence. */
  public long add(String peer, UUID id, byte[] plaintext) {
    long sequence = new StoreState(sql).takeSequence();
    byte[] content = cipher.encrypt(table + '/' + sequence + '/' + peer + '/' + id, plaintext);
    sql.update(
        "INSERT INTO " + table + " (sequence, peer, id, stored_at, content) VALUES (?, ?, ?, ?, ?)",
        sequence,
        peer,
        id,
        clock.millis(),
        content);
    return sequence;
  }

  /** Returns the first messages after a sequence, and decrypts only these. */
  public List<MessageRow> after(long sequence, int limit, String peer) {
    return sql.list(
        "SELECT *" + from(peer) + " AND sequence > ? ORDER BY sequence LIMIT ?",
        this::read,
        peer,
        sequence,
        limit);
  }

  public boolean existsAfter(long sequence, String peer) {
    return sql.number("SELECT EXISTS (SELECT 1" + from(peer) + " AND sequence > ?)", peer, sequence)
        > 0;
  }

  public boolean exists(long sequence) {
    return sql.number("SELECT count(*) FROM " + table + " WHERE sequence = ?", sequence) > 0;
  }

  public long count(String peer) {
    return sql.number("SELECT count(*)" + from(peer), peer);
  }

  /** Returns the peers that have messages. */
  public List<String> peers() {
    return sql.list("SELECT DISTINCT peer FROM " + table, row -> row.getString(1));
  }

  MessageRow read(ResultSet row) throws SQLException {
    byte[] plaintext = cipher.decrypt(row);
    return new MessageRow(
        row.getLong("sequence"),
        row.getString("peer"),
        UUID.fromString(row.getString("id")),
        Instant.ofEpochMilli(row.getLong("stored_at")),
        plaintext);
  }

  /** Has two forms, because SQLite uses no index for {@code ? IS NULL OR peer = ?}. */
  private String from(String peer) {
    return " FROM " + table + (peer == null ? " WHERE ? IS NULL" : " WHERE peer = ?");
  }
}
