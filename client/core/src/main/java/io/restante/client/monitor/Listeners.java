package io.restante.client.monitor;

import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The listeners of a client. */
public final class Listeners {
  private static final System.Logger LOG = System.getLogger(Listeners.class.getName());

  private final List<ClientListener> all = new CopyOnWriteArrayList<>();

  public void add(ClientListener listener) {
    all.add(Objects.requireNonNull(listener));
  }

  public void remove(ClientListener listener) {
    all.remove(listener);
  }

  /** Calls each listener. If one fails, that is logged and changes nothing else. */
  public void report(Consumer<ClientListener> event) {
    for (ClientListener listener : all) {
      try {
        event.accept(listener);
      } catch (RuntimeException failure) {
        LOG.log(
            System.Logger.Level.WARNING, "A listener of the Restante client has failed.", failure);
      }
    }
  }

  /** Calls each listener, and fails if one does. */
  public void acknowledgementReceived(MailboxAddress mailbox, PendingEnvelope envelope) {
    all.forEach(listener -> listener.acknowledgementReceived(mailbox, envelope));
  }
}
