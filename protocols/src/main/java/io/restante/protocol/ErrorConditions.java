package io.restante.protocol;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.UnicodeText;
import io.restante.platform.database.TransactionRetry;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.LinkError;
import org.jboss.logging.Logger;

/** Translates the errors of Restante into the error conditions of AMQP. */
public final class ErrorConditions {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.amqp.Conditions");
  private static final Symbol CODE = Symbol.valueOf("code");
  private static final Symbol RETRYABLE = Symbol.valueOf("retryable");
  private static final Symbol RETRY_AFTER = Symbol.valueOf("retryAfterSeconds");

  /** With more, an error might not fit into the smallest frame that a client can ask for. */
  private static final int MAX_DESCRIPTION_BYTES = 320;

  private ErrorConditions() {}

  public static ErrorCondition of(RestanteException refusal) {
    return of(symbol(refusal.code()), refusal);
  }

  /** Returns a refusal under another condition than that of its code. */
  public static ErrorCondition of(Symbol condition, RestanteException refusal) {
    ErrorCondition error = of(condition, refusal.getMessage());
    Map<Symbol, Object> info = new LinkedHashMap<>();
    info.put(CODE, refusal.code().name());
    info.put(RETRYABLE, refusal.code().retryable());
    refusal.retryAfter().ifPresent(wait -> info.put(RETRY_AFTER, wait.plusMillis(999).toSeconds()));
    error.setInfo(info);
    return error;
  }

  public static ErrorCondition of(Symbol condition, String description) {
    return new ErrorCondition(condition, UnicodeText.cut(description, MAX_DESCRIPTION_BYTES));
  }

  /** Returns the error for a feature that the endpoint lacks. */
  public static RestanteException unsupported(String advice) {
    return new RestanteException(ErrorCode.UNSUPPORTED_CAPABILITY, advice);
  }

  /** Returns true if the endpoint repeats a command that has failed in this way. */
  public static boolean mayPass(RestanteException refusal) {
    return switch (refusal.code()) {
      case OVERLOADED, UNAVAILABLE, UNKNOWN_OUTCOME, IDEMPOTENCY_IN_PROGRESS -> true;
      default -> false;
    };
  }

  /** Returns any failure of a service as a refusal. Logs it if it is unexpected. */
  public static RestanteException refusal(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (cause instanceof RuntimeException runtime
        && TransactionRetry.translate(runtime) instanceof RestanteException refusal) {
      return refusal;
    }
    LOG.error("A request of an AMQP or JMS client has failed.", cause);
    return new RestanteException(
        ErrorCode.INTERNAL, "The request has failed. The server's log has the cause.");
  }

  private static Symbol symbol(ErrorCode code) {
    return switch (code) {
      case NOT_FOUND -> AmqpError.NOT_FOUND;
      case FORBIDDEN, UNAUTHENTICATED -> AmqpError.UNAUTHORIZED_ACCESS;
      case RESOURCE_EXHAUSTED, MAILBOX_FULL, OVERLOADED, RATE_LIMITED ->
          AmqpError.RESOURCE_LIMIT_EXCEEDED;
      case VALIDATION_FAILED -> AmqpError.INVALID_FIELD;
      case ENVELOPE_TOO_LARGE, PAYLOAD_TOO_LARGE -> LinkError.MESSAGE_SIZE_EXCEEDED;
      case UNSUPPORTED_CAPABILITY -> AmqpError.NOT_IMPLEMENTED;
      case HISTORY_UNAVAILABLE -> AmqpError.PRECONDITION_FAILED;
      default -> code.status() == 409 ? AmqpError.PRECONDITION_FAILED : AmqpError.INTERNAL_ERROR;
    };
  }
}
