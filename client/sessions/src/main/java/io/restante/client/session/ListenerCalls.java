package io.restante.client.session;

import io.restante.client.error.RestanteClientException;
import io.restante.client.session.store.StoreException;
import java.util.function.Consumer;

/** Calls the listener. If it fails, that is logged and changes nothing else. */
record ListenerCalls(SessionListener listener) {
  private static final System.Logger LOG = System.getLogger(SecureMessageClient.class.getName());

  void report(Consumer<SessionListener> event) {
    try {
      event.accept(listener);
    } catch (RuntimeException failure) {
      warn("The session listener has failed", failure);
    }
  }

  /**
   * Logs only the type of an exception of the application, because its text may have a plaintext.
   */
  static void warn(String problem, Throwable failure) {
    String text = failure.getClass().getName();
    if (failure instanceof StoreException ofStore) {
      text = ofStore.loggedMessage();
    } else if (failure instanceof RestanteClientException) {
      text = failure.getMessage();
    }
    LOG.log(System.Logger.Level.WARNING, problem + ": " + text);
  }
}
