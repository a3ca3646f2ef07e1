package io.restante.platform.keys;

import com.google.crypto.tink.Aead;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Makes the JVM compile AES-GCM before the first large message. The JVM uses the processor's
 * instructions for it only after many calls, however long each one is. Until then, a message of 15
 * MiB takes twenty times as long. The calls here take less time than one such message.
 */
final class CipherWarmUp {
  private static final int THRESHOLD_BYTES = 1 << 20;
  private static final int CALLS = 30_000;

  private final AtomicBoolean hasBegun = new AtomicBoolean();

  /** Warms the cipher if the data are the first large ones. Other threads do not wait for that. */
  void before(byte[] data, Aead cipher) throws GeneralSecurityException {
    if (data.length > THRESHOLD_BYTES && hasBegun.compareAndSet(false, true)) {
      byte[] small = new byte[64];
      for (int call = 0; call < CALLS; call++) {
        cipher.decrypt(cipher.encrypt(small, small), small);
      }
    }
  }
}
