package io.restante.client.session;

import java.util.ArrayList;
import java.util.List;

/**
 * A protocol without encryption, whose session is one byte that each message raises. An empty
 * envelope is a collision.
 */
class CountingProtocol implements SessionProtocol {
  final List<byte[]> replaced = new ArrayList<>();

  @Override
  public byte[] prepare(String peer, byte[] previous) {
    replaced.add(previous);
    return new byte[1];
  }

  @Override
  public Result encrypt(String peer, byte[] session, byte[] plaintext) {
    return new Result(next(session), plaintext);
  }

  @Override
  public Result decrypt(String peer, byte[] session, byte[] ciphertext) {
    return new Result(next(session), ciphertext.length == 0 ? null : ciphertext);
  }

  private static byte[] next(byte[] session) {
    return new byte[] {(byte) (session == null ? 1 : session[0] + 1)};
  }
}
