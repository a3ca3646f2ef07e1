package io.restante.client.session.store;

import io.restante.error.ErrorCode;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The messages that wait for a decision. Each counts the calls of the handler that are due for it.
 */
public final class ReceivedMessages extends MessageTable {
  private record Entry(long sequence, String sender) {}

  ReceivedMessages(StoreConnection sql, RowCipher cipher, InstantSource clock) {
    super("received_message", sql, cipher, clock);
  }

  public Optional<MessageRow> find(String sender, UUID id) {
    return sql.find(
        "SELECT * FROM received_message WHERE peer = ? AND id = ?", this::read, sender, id);
  }

  /** Returns the oldest message of the sender that is due for the handler. */
  public Optional<MessageRow> nextToDeliver(String sender) {
    return sql.find(
        "SELECT * FROM received_message WHERE peer = ? AND deliveries_due > 0 ORDER BY sequence LIMIT 1",
        this::read,
        sender);
  }

  public void deliverAgain(long sequence) {
    addDeliveries(sequence, 1);
  }

  public void markDelivered(long sequence) {
    addDeliveries(sequence, -1);
  }

  void deliverAllAgain() {
    sql.update("UPDATE received_message SET deliveries_due = 1 WHERE deliveries_due <> 1");
  }

  /** Deletes a message. The foreign key makes its envelopes due for their acknowledgement. */
  public void delete(long sequence) {
    sql.update("DELETE FROM received_message WHERE sequence = ?", sequence);
  }

  /**
   * Deletes the messages that cannot be decrypted, and returns the sender of each. Their envelopes
   * are deleted first, so that they never become due for an acknowledgement.
   */
  public List<String> deleteDamaged() {
    List<String> senders = new ArrayList<>();
    for (Entry entry :
        sql.list(
            "SELECT sequence, peer FROM received_message",
            row -> new Entry(row.getLong(1), row.getString(2)))) {
      if (isDamaged(entry.sequence())) {
        sql.update("DELETE FROM received_envelope WHERE sequence = ?", entry.sequence());
        delete(entry.sequence());
        senders.add(entry.sender());
      }
    }
    return senders;
  }

  private boolean isDamaged(long sequence) {
    try {
      sql.find("SELECT * FROM received_message WHERE sequence = ?", this::read, sequence)
          .ifPresent(message -> Arrays.fill(message.plaintext(), (byte) 0));
      return false;
    } catch (StoreException failure) {
      if (failure.code() != ErrorCode.STORAGE_DAMAGED) {
        throw failure;
      }
      return true;
    }
  }

  private void addDeliveries(long sequence, int change) {
    sql.update(
        "UPDATE received_message SET deliveries_due = deliveries_due + ? WHERE sequence = ?",
        change,
        sequence);
  }
}
