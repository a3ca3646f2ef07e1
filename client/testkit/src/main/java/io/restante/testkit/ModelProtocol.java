package io.restante.testkit;

import io.restante.client.session.SessionProtocol;
import io.restante.testkit.ModelSession.Header;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;

/**
 * A protocol for tests, which <b>encrypts nothing</b>. It begins and replaces sessions as a real
 * protocol does:
 *
 * <ul>
 *   <li>Of two crossing initiations, the smaller one wins.
 *   <li>A new initiation replaces an established session.
 *   <li>An initiation begins a session only once.
 * </ul>
 */
public final class ModelProtocol implements SessionProtocol {
  private static final int HEADER_BYTES = Integer.BYTES + 1;

  private final IntSupplier initiations;

  /** Creates a protocol whose initiations have random numbers. */
  public ModelProtocol() {
    this(() -> ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE));
  }

  /**
   * Creates a protocol for a test that chooses the winner.
   *
   * @param initiations returns positive numbers that neither side has used
   */
  public ModelProtocol(IntSupplier initiations) {
    this.initiations = initiations;
  }

  @Override
  public byte[] prepare(String peer, byte[] previous) {
    return write(read(previous).begin(initiations.getAsInt()));
  }

  @Override
  public Result encrypt(String peer, byte[] session, byte[] plaintext) {
    return new Result(session, withHeader(read(session).header(), plaintext));
  }

  @Override
  public Result decrypt(String peer, byte[] session, byte[] ciphertext)
      throws GeneralSecurityException {
    if (ciphertext.length < HEADER_BYTES) {
      throw new GeneralSecurityException("The message has no header.");
    }
    Header header = readHeader(ByteBuffer.wrap(ciphertext));
    ModelSession before = read(session);
    byte[] after = write(before.receive(header));
    byte[] plaintext = Arrays.copyOfRange(ciphertext, HEADER_BYTES, ciphertext.length);
    return switch (before.outcomeOf(header)) {
      case DECRYPTED -> new Result(after, plaintext);
      case ACCEPTED -> new Result(after, plaintext, before.exists());
      case COLLISION -> new Result(after, null);
      case STALE_INITIATION -> throw new GeneralSecurityException("The initiation is retired.");
      case UNKNOWN_SESSION ->
          throw new GeneralSecurityException("The message belongs to another session.");
    };
  }

  private static byte[] write(ModelSession session) {
    ByteBuffer bytes = ByteBuffer.allocate(session.retired().size() * Integer.BYTES);
    session.retired().stream().sorted().forEach(bytes::putInt);
    return withHeader(session.header(), bytes.array());
  }

  private static ModelSession read(byte[] session) {
    if (session == null) {
      return ModelSession.NONE;
    }
    ByteBuffer bytes = ByteBuffer.wrap(session);
    Header header = readHeader(bytes);
    Set<Integer> retired = new HashSet<>();
    while (bytes.hasRemaining()) {
      retired.add(bytes.getInt());
    }
    return new ModelSession(header.initiation(), header.initiating(), retired);
  }

  private static byte[] withHeader(Header header, byte[] content) {
    return ByteBuffer.allocate(HEADER_BYTES + content.length)
        .putInt(header.initiation())
        .put((byte) (header.initiating() ? 1 : 0))
        .put(content)
        .array();
  }

  private static Header readHeader(ByteBuffer bytes) {
    return new Header(bytes.getInt(), bytes.get() == 1);
  }
}
