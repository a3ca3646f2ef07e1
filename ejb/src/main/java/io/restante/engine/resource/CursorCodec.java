package io.restante.engine.resource;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Encrypts and decrypts pagination cursors. A cursor is a position in a list, encrypted together
 * with its time. It is valid for one day, and only for its list.
 *
 * <p>Every caller that may read the list can use its cursors, so a link to a page works for others,
 * too. Cursors of pulls are valid only for one reader, because the name of their list contains the
 * reader.
 */
@ApplicationScoped
public class CursorCodec {
  static final Duration LIFETIME = Duration.ofHours(24);
  private static final byte VERSION = 1;
  private static final byte TEXT = 2;
  private static final int BYTES = 1 + Long.BYTES + Long.BYTES;

  private KeyRing keys;
  private Clock clock;

  /** For the container. */
  protected CursorCodec() {}

  @Inject
  public CursorCodec(KeyRing keys, Clock clock) {
    this.keys = keys;
    this.clock = clock;
  }

  /**
   * Returns a cursor.
   *
   * @param list the name of the list, for instance {@code main/mailboxes/bob/quarantine}
   */
  public String encrypt(String list, long position) {
    return encryptInGeneration(list, 0, position);
  }

  /**
   * Returns the position in a cursor.
   *
   * @throws RestanteException CURSOR_INVALID or CURSOR_EXPIRED
   */
  public long decrypt(String list, String cursor) {
    return position(plain(list, cursor));
  }

  /** Returns the position in a cursor, which may be one of format 1. Only its routes need this. */
  public long decrypt(String list, String cursor, Caller reader) {
    return position(plain(list, cursor, reader));
  }

  /**
   * Returns a cursor of a list in which an item can appear behind its readers.
   *
   * @param generation rises with each such item. Read it before the page. With 0, the result is
   *     that of {@link #encrypt}
   */
  public String encryptInGeneration(String list, long generation, long position) {
    ByteBuffer plain = ByteBuffer.allocate(generation == 0 ? BYTES : BYTES + Long.BYTES);
    plain.put(VERSION).putLong(clock.millis()).putLong(position);
    if (generation != 0) {
      plain.putLong(generation);
    }
    return keys.encryptToText(plain.array(), purpose(list));
  }

  /**
   * Returns the position in a cursor, or 0 if the cursor is of an earlier generation.
   *
   * @throws RestanteException CURSOR_INVALID or CURSOR_EXPIRED
   */
  public long decryptInGeneration(String list, long generation, String cursor) {
    ByteBuffer plain =
        requireValid(plain(list, cursor), bytes -> bytes.length >= BYTES && bytes[0] == VERSION);
    long position = plain.getLong();
    return (plain.hasRemaining() ? plain.getLong() : 0) < generation ? 0 : position;
  }

  /** Returns a cursor whose position is a text. */
  public String encryptText(String list, String position) {
    byte[] text = position.getBytes(StandardCharsets.UTF_8);
    byte[] plain =
        ByteBuffer.allocate(1 + Long.BYTES + text.length)
            .put(TEXT)
            .putLong(clock.millis())
            .put(text)
            .array();
    return keys.encryptToText(plain, purpose(list));
  }

  /**
   * Returns the text in a cursor.
   *
   * @throws RestanteException CURSOR_INVALID or CURSOR_EXPIRED
   */
  public String decryptText(String list, String cursor) {
    return text(plain(list, cursor));
  }

  /** Returns the text in a cursor, which may be one of format 1. Only its routes need this. */
  public String decryptText(String list, String cursor, Caller reader) {
    return text(plain(list, cursor, reader));
  }

  private Optional<byte[]> plain(String list, String cursor) {
    return keys.decryptText(cursor, purpose(list));
  }

  /** In format 1, the name of each list began with the reader. */
  private Optional<byte[]> plain(String list, String cursor, Caller reader) {
    return plain(list, cursor).or(() -> plain(reader.principalId() + " " + list, cursor));
  }

  private long position(Optional<byte[]> plain) {
    return requireValid(plain, bytes -> bytes.length == BYTES && bytes[0] == VERSION).getLong();
  }

  private String text(Optional<byte[]> plain) {
    ByteBuffer text = requireValid(plain, bytes -> bytes.length > Long.BYTES && bytes[0] == TEXT);
    return StandardCharsets.UTF_8.decode(text).toString();
  }

  /** Checks the kind and the age of a cursor. The buffer begins with the position. */
  private ByteBuffer requireValid(Optional<byte[]> decrypted, Predicate<byte[]> isOfKind) {
    ByteBuffer plain =
        decrypted
            .filter(isOfKind)
            .map(ByteBuffer::wrap)
            .orElseThrow(
                () ->
                    new RestanteException(
                        ErrorCode.CURSOR_INVALID,
                        "The cursor is not valid for this list. Start again without it."));
    plain.get();
    Instant issuedAt = Instant.ofEpochMilli(plain.getLong());
    if (issuedAt.plus(LIFETIME).isBefore(clock.instant())) {
      throw new RestanteException(
          ErrorCode.CURSOR_EXPIRED, "The cursor is older than 24 hours. Start again without it.");
    }
    return plain;
  }

  private static String purpose(String list) {
    return "cursor " + list;
  }
}
