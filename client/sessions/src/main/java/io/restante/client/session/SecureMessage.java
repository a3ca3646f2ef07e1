package io.restante.client.session;

import io.restante.client.session.store.MessageRow;
import io.restante.mailbox.DiscardReason;
import java.time.Instant;
import java.util.UUID;

/** A received message. It is pending until the application commits or discards it. */
public final class SecureMessage {
  private final MessageRow row;
  private final Finalizer finalizer;

  SecureMessage(MessageRow row, Finalizer finalizer) {
    this.row = row;
    this.finalizer = finalizer;
  }

  /** Returns the id of the principal that sent the message. */
  public String sender() {
    return row.peer();
  }

  /**
   * Returns the logical id, which is the same in all copies. With the sender, it identifies the
   * message.
   */
  public UUID id() {
    return row.id();
  }

  /** Returns the position in this client's store. Sequences rise, and none is used twice. */
  public long sequence() {
    return row.sequence();
  }

  public Instant receivedAt() {
    return row.storedAt();
  }

  /** Returns the content. The caller may overwrite the array, which does not change the store. */
  public byte[] plaintext() {
    return row.plaintext();
  }

  /** Commits the message: see {@link SecureMessageClient#commit}. */
  public CommitResult commit() {
    return finalizer.commit(sender(), id());
  }

  /** Discards the message: see {@link SecureMessageClient#discard}. */
  public DiscardResult discard(DiscardReason reason) {
    return finalizer.discard(sender(), id(), reason);
  }
}
