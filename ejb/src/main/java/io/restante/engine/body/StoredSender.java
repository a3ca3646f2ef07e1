package io.restante.engine.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.queue.VerifiedSender;
import java.nio.ByteBuffer;

/**
 * The stored form of a verified sender. It stands before {@link MessageBody#bytes}, so it is
 * encrypted and deleted with the body, but is no part of a size or a hash.
 *
 * <p>The form is the marker -2, the id of the principal, and the name of the device. Each text
 * follows its length. No content can imitate this form, because the server writes the first four
 * bytes of each body.
 *
 * @param sender null if the body has none
 * @param end the index at which the content begins
 */
public record StoredSender(VerifiedSender sender, int end) {
  /** In the place of the length of the headers, like {@link MessageBody#AMQP}. */
  private static final int MARKER = -2;

  private static final int NO_DEVICE = -1;

  /** Returns the bytes to encrypt. Without a sender, these are the bytes of the content. */
  public static byte[] prepend(VerifiedSender sender, byte[] content) {
    if (sender == null) {
      return content;
    }
    byte[] id = sender.principalId().getBytes(UTF_8);
    byte[] device = sender.device() == null ? new byte[0] : sender.device().getBytes(UTF_8);
    return ByteBuffer.allocate(3 * Integer.BYTES + id.length + device.length + content.length)
        .putInt(MARKER)
        .putInt(id.length)
        .put(id)
        .putInt(sender.device() == null ? NO_DEVICE : device.length)
        .put(device)
        .put(content)
        .array();
  }

  /** Reads the sender of a decrypted body that begins at an index. */
  static StoredSender read(byte[] bytes, int start) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes).position(start);
    if (buffer.getInt() != MARKER) {
      return new StoredSender(null, start);
    }
    String id = text(buffer, buffer.getInt());
    int length = buffer.getInt();
    String device = length == NO_DEVICE ? null : text(buffer, length);
    return new StoredSender(new VerifiedSender(id, device), buffer.position());
  }

  private static String text(ByteBuffer buffer, int length) {
    byte[] text = new byte[length];
    buffer.get(text);
    return new String(text, UTF_8);
  }
}
