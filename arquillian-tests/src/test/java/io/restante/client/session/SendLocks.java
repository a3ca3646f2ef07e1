package io.restante.client.session;

import java.util.concurrent.Semaphore;

/** Gives tests access to the send lock, which applications cannot replace. */
public final class SendLocks {
  private SendLocks() {}

  public static void replace(SecureMessageClient.Builder builder, Semaphore lock) {
    builder.sendLock(lock);
  }
}
