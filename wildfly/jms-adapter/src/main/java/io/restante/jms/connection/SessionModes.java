package io.restante.jms.connection;

import io.restante.jms.server.JtaTransactions;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/** Decides which mode a new session has. */
final class SessionModes {

  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger(ServerConnection.class);
  private static final int PRE_ACKNOWLEDGE = 100;
  private static final int INDIVIDUAL_ACKNOWLEDGE = 101;
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private SessionModes() {}

  /**
   * Outside a transaction, the specification lets the container ignore the mode. A wish to
   * acknowledge by hand is granted, because a message would otherwise be lost before it is
   * processed.
   */
  static int granted(boolean isTransacted, int mode, Demarcation demarcation) throws JMSException {
    if (demarcation == Demarcation.CONTAINER && JtaTransactions.isPresent()) {
      return Session.AUTO_ACKNOWLEDGE;
    }
    if (isTransacted) {
      return demarcation == Demarcation.LOCAL
          ? Session.SESSION_TRANSACTED
          : withoutLocalTransaction(mode);
    }
    return switch (mode) {
      // As on Artemis, createSession(false, 0) is not transacted.
      case Session.AUTO_ACKNOWLEDGE, Session.SESSION_TRANSACTED, PRE_ACKNOWLEDGE ->
          Session.AUTO_ACKNOWLEDGE;
      case Session.DUPS_OK_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE -> mode;
      default ->
          throw new JMSException(
              mode
                  + " is no session mode of JMS."
                  + (mode == INDIVIDUAL_ACKNOWLEDGE ? " Use CLIENT_ACKNOWLEDGE." : ""),
              "VALIDATION_FAILED");
    };
  }

  /**
   * Refuses the transacted sessions that Artemis refuses. Beside an automatic mode, Artemis ignores
   * the flag. Programs rely on that and never commit, so a local transaction would lose their
   * sends.
   */
  private static int withoutLocalTransaction(int mode) throws JMSException {
    if ((mode == Session.SESSION_TRANSACTED || mode == Session.CLIENT_ACKNOWLEDGE)
        && !JtaTransactions.isPresent()) {
      throw new JMSException(
          "This connection factory has no transacted session outside a transaction of the container. Begin one, or use java:/restante/LocalConnectionFactory. If each send and receive may take effect at once, use AUTO_ACKNOWLEDGE.",
          "VALIDATION_FAILED");
    }
    if (HAS_WARNED.compareAndSet(false, true)) {
      LOG.warn(
          "An application asks for a transacted session outside a transaction of the container. The session uses AUTO_ACKNOWLEDGE, so each send and receive takes effect at once. java:/restante/LocalConnectionFactory has transacted sessions.");
    }
    return Session.AUTO_ACKNOWLEDGE;
  }
}
