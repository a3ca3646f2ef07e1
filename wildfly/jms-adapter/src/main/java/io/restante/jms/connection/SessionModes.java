package io.restante.jms.connection;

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

  /** As on Artemis, {@code createSession(false, 0)} is not transacted. */
  static int of(boolean isTransacted, int mode) {
    if (isTransacted) {
      return Session.SESSION_TRANSACTED;
    }
    return mode == Session.SESSION_TRANSACTED ? Session.AUTO_ACKNOWLEDGE : mode;
  }

  /**
   * Outside a transaction, the specification lets the container ignore the mode. Programs rely on
   * that for a transacted session, and never commit its sends. A wish to acknowledge by hand is
   * granted, because a message would otherwise be lost before it is processed.
   */
  static int granted(int mode, Demarcation demarcation, boolean isInTransaction)
      throws JMSException {
    if (mode == Session.AUTO_ACKNOWLEDGE || mode == PRE_ACKNOWLEDGE || isInTransaction) {
      return Session.AUTO_ACKNOWLEDGE;
    }
    if (mode == Session.DUPS_OK_ACKNOWLEDGE || mode == Session.CLIENT_ACKNOWLEDGE) {
      return mode;
    }
    if (mode != Session.SESSION_TRANSACTED) {
      throw new JMSException(
          mode
              + " is no session mode of JMS."
              + (mode == INDIVIDUAL_ACKNOWLEDGE ? " Use CLIENT_ACKNOWLEDGE." : ""),
          "VALIDATION_FAILED");
    }
    if (demarcation == Demarcation.LOCAL) {
      return mode;
    }
    if (HAS_WARNED.compareAndSet(false, true)) {
      LOG.warn(
          "An application asks for a transacted session outside a transaction of the container. The session uses AUTO_ACKNOWLEDGE, so each send and receive takes effect at once. java:/restante/LocalConnectionFactory has transacted sessions.");
    }
    return Session.AUTO_ACKNOWLEDGE;
  }
}
