package io.restante.client.monitor;

import io.restante.client.error.RestanteClientException;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import java.time.Duration;
import java.util.Optional;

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
   * Reports the decision of a worker, before the server has confirmed it.
   *
   * @param resource such as {@code main/queues/orders}
   */
  default void messageHandled(String resource, HandlerOutcome outcome, Duration duration) {}

  /**
   * Reports the exception of a handler. The client does not log its message, which may quote a
   * body.
   */
  default void handlerFailed(String resource, Throwable failure) {}

  /** Reports a lease that has ended before its worker could settle it. */
  default void leaseLost(String resource) {}

  /**
   * Reports an item of an outbox that the server has refused for good.
   *
   * @param id the number with which the outbox retries or deletes the item
   */
  default void itemRejected(String resource, long id, RestanteClientException failure) {}

  /** Reports the number of pending items of an outbox, at its start and every 10 seconds. */
  default void itemsWaiting(long count) {}

  /**
   * Reports each failure of an envelope from the tenth on. Returns a reason to discard it for good,
   * or nothing to keep it.
   */
  default Optional<DiscardReason> envelopeKeepsFailing(
      MailboxAddress mailbox, PendingEnvelope envelope, int failures, Throwable last) {
    return Optional.empty();
  }

  /**
   * Reports an {@code ACK} envelope before a mailbox worker commits it. This method may block. If
   * it throws, the envelope stays pending.
   */
  default void acknowledgementReceived(MailboxAddress mailbox, PendingEnvelope envelope) {}
}
