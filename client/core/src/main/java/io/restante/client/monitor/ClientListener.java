package io.restante.client.monitor;

import io.restante.client.error.RestanteClientException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import java.time.Duration;

/** Gets the events of a client. Several threads call it at the same time, and it must not block. */
public interface ClientListener {
  /**
   * Reports the end of a call, after all its retries.
   *
   * @param route such as {@code POST /domains/{}/messages}, without names of resources
   * @param failure null if the call has succeeded
   */
  default void requestCompleted(String route, Duration duration, RestanteClientException failure) {}

  /** Reports a failed attempt that is followed by another one. */
  default void requestRetried(String route, RestanteClientException failure) {}

  /**
   * Reports an {@code ACK} envelope before a mailbox worker commits it. This method may block. If
   * it throws, the envelope stays pending.
   */
  default void acknowledgementReceived(MailboxAddress mailbox, PendingEnvelope envelope) {}
}
