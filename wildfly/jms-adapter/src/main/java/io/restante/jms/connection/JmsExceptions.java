package io.restante.jms.connection;

import io.restante.jms.server.ServerState;
import io.restante.jms.spi.Refusal;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.TransactionRolledBackException;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;

/**
 * Creates the JMS exceptions for the errors of Restante, and for calls that the container forbids.
 */
final class JmsExceptions {

  private static final String UNSUPPORTED = "UNSUPPORTED_CAPABILITY";

  private JmsExceptions() {}

  /** Returns the exception for a refusal. Its error code is that of REST. */
  static JMSException of(Refusal refusal) {
    String text = refusal.getMessage();
    String code = refusal.code();
    JMSException failure =
        switch (code) {
          case "NOT_FOUND" -> new InvalidDestinationException(text, code);
          case "FORBIDDEN", "UNAUTHENTICATED" -> new JMSSecurityException(text, code);
          case "RESOURCE_EXHAUSTED", "MAILBOX_FULL", "OVERLOADED" ->
              new ResourceAllocationException(text, code);
          case Refusal.INVALID_SELECTOR -> new InvalidSelectorException(text, code);
          case Refusal.ROLLED_BACK -> new TransactionRolledBackException(text, code);
          default -> new JMSException(text, code);
        };
    failure.initCause(refusal);
    return failure;
  }

  /** Runs a call of the engine, which waits for Restante during the start of the server. */
  static void translated(Runnable call) throws JMSException {
    try {
      var unused =
          ServerState.afterStart(
              () -> {
                call.run();
                return null;
              });
    } catch (Refusal refusal) {
      throw of(refusal);
    }
  }

  static JMSException unsupported(String advice) {
    return new JMSException(advice, UNSUPPORTED);
  }

  /** Returns the error for a method that Jakarta Messaging 3.1 forbids in its section 12.2. */
  static JMSException forbidden(String method) {
    return illegal("An application on the server must not call " + method + ".");
  }

  static JMSException illegal(String text) {
    return new jakarta.jms.IllegalStateException(text);
  }

  static JMSRuntimeException unchecked(JMSException failure) {
    return JmsExceptionSupport.createRuntimeException(failure);
  }
}
