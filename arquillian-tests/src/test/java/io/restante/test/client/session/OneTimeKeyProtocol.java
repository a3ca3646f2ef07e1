package io.restante.test.client.session;

import io.restante.client.session.SessionProtocol;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.BitSet;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts each message with its own AES key, and decrypts with each key only once. So a session
 * that was stored too early or too late causes a rejected envelope. The keys are no secret.
 */
final class OneTimeKeyProtocol implements SessionProtocol {
  private record Session(int sent, BitSet received) {
    static Session of(byte[] bytes) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes == null ? new byte[Integer.BYTES] : bytes);
      return new Session(buffer.getInt(), BitSet.valueOf(buffer));
    }

    byte[] toBytes() {
      return numbered(sent, received.toByteArray());
    }
  }

  @Override
  public byte[] prepare(String peer, byte[] previous) {
    return Session.of(previous).toBytes();
  }

  @Override
  public Result encrypt(String peer, byte[] session, byte[] plaintext)
      throws GeneralSecurityException {
    Session before = Session.of(session);
    int key = before.sent() + 1;
    return new Result(
        new Session(key, before.received()).toBytes(),
        numbered(key, cipher(Cipher.ENCRYPT_MODE, key).doFinal(plaintext)));
  }

  @Override
  public Result decrypt(String peer, byte[] session, byte[] ciphertext)
      throws GeneralSecurityException {
    Session state = Session.of(session);
    int key = ByteBuffer.wrap(ciphertext).getInt();
    if (state.received().get(key)) {
      throw new GeneralSecurityException("The key is used up.");
    }
    byte[] plaintext =
        cipher(Cipher.DECRYPT_MODE, key)
            .doFinal(ciphertext, Integer.BYTES, ciphertext.length - Integer.BYTES);
    state.received().set(key);
    return new Result(state.toBytes(), plaintext);
  }

  private static Cipher cipher(int mode, int key) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(numbered(key, new byte[12]), "AES"),
        new GCMParameterSpec(128, new byte[12]));
    return cipher;
  }

  private static byte[] numbered(int number, byte[] bytes) {
    return ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(number).put(bytes).array();
  }
}
