package io.restante.queue.store;

import io.restante.engine.body.EncryptedBody;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Buffers the bodies that one transaction has read, for all its queues: those of leased messages,
 * and those that are prefetched but not leased yet. Together they are at most {@link #MAX_BYTES}.
 * If more memory is needed, the latter are dropped and read again later.
 */
public final class MessageBodyBuffer {
  /** In bytes, as they count against the limits of queues. No receive may ask for more. */
  static final long MAX_BYTES = ReceiveRequest.MAX_BYTES;

  private final Source source;
  private final Map<MessageKey, BufferedBody> held = new HashMap<>();
  private long heldBytes;
  private long leasedBytes;

  /** The source of the bodies. It reads those that exist in one statement. */
  public interface Source {
    public Map<MessageKey, EncryptedBody> read(Collection<MessageKey> messages);
  }

  /**
   * A body that was looked up.
   *
   * @param body null if it does not exist
   */
  private record BufferedBody(int bytes, EncryptedBody body) {}

  public MessageBodyBuffer(Source source) {
    this.source = source;
  }

  /** Returns how many bytes of bodies can still be leased. */
  public long room() {
    return Math.max(0, MAX_BYTES - leasedBytes);
  }

  /**
   * Returns true if a body of this size can still be leased. The first one of a transaction always
   * can.
   */
  public boolean hasRoomFor(long bytes) {
    return leasedBytes == 0 || bytes <= room();
  }

  /** Returns the size of all bodies in memory. */
  long bytesInMemory() {
    return leasedBytes + heldBytes;
  }

  /** Drops bodies that are not leased yet, if a statement is about to read more than fits. */
  public void makeRoom(long bytes) {
    if (bytesInMemory() + bytes > MAX_BYTES) {
      held.clear();
      heldBytes = 0;
    }
  }

  /**
   * Adds a body that a statement has looked up.
   *
   * @param body null if it does not exist
   */
  public void hold(QueueMessage message, EncryptedBody body) {
    held.put(message.key(), new BufferedBody(message.bytes(), body));
    heldBytes += message.bytes();
  }

  /** Returns true if the body was looked up, and not dropped since. */
  public boolean isKnown(QueueMessage message) {
    return held.containsKey(message.key());
  }

  /** Looks up the bodies that are not in memory, all at once. */
  public void read(List<QueueMessage> messages) {
    makeRoom(missing(messages).stream().mapToLong(QueueMessage::bytes).sum());
    List<QueueMessage> missing = missing(messages);
    Map<MessageKey, EncryptedBody> found =
        source.read(missing.stream().map(QueueMessage::key).toList());
    missing.forEach(message -> hold(message, found.get(message.key())));
  }

  /** Returns a body that was looked up, or nothing if it does not exist. */
  public Optional<EncryptedBody> body(QueueMessage message) {
    return Optional.ofNullable(held.get(message.key()).body());
  }

  /** Returns a body that is in memory. */
  public Optional<EncryptedBody> find(QueueMessage message) {
    return Optional.ofNullable(held.get(message.key())).map(BufferedBody::body);
  }

  /** Counts the body of a message that is leased. */
  public void give(QueueMessage message) {
    drop(message);
    leasedBytes += message.bytes();
  }

  /** Drops a body that is not needed any more. */
  void drop(QueueMessage message) {
    BufferedBody dropped = held.remove(message.key());
    heldBytes -= dropped == null ? 0 : dropped.bytes();
  }

  private List<QueueMessage> missing(List<QueueMessage> messages) {
    return messages.stream().filter(message -> !isKnown(message)).toList();
  }
}
