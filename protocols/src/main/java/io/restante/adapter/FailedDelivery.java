package io.restante.adapter;

import io.restante.engine.command.prepared.CommitOutcome;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.jms.spi.Refusal;
import io.restante.platform.database.DatabaseErrors;
import io.restante.transaction.lastresource.table.DecisionFailure;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Why the delivery to a bean was not committed.
 *
 * @param reason the reason of the nack
 * @param detail for the dead letter, where it is encrypted
 * @param shown for the log and the list of beans. The message of an application's exception may
 *     quote a body, so this has only its class
 */
record FailedDelivery(String reason, String detail, String shown, Fault fault) {
  static final String TIMED_OUT = "The transaction has timed out while the bean was at work.";

  static final FailedDelivery DEAD_IN_INBOX =
      saying(
          "DEAD_IN_INBOX",
          "The message is dead in the inbox, whose record has the last error. Correct the cause, and redrive this dead letter.",
          Fault.DELIVERY);

  private static final Set<String> OUTAGE_CODES =
      Set.of(ErrorCode.UNAVAILABLE.name(), ErrorCode.OVERLOADED.name());

  /** The cause of a failure. Only the first one counts as an attempt. */
  enum Fault {
    /** The bean or its message. */
    DELIVERY,
    /** Restante or its database could not work. */
    OUTAGE,
    /** A target refuses for now. */
    TARGET
  }

  /**
   * Each failure may be null.
   *
   * @param couldTake whether a full target would have room for the transaction if it were empty
   */
  static FailedDelivery of(Throwable ofBean, Throwable ofCommit, Predicate<Address> couldTake) {
    Throwable failure = ofBean == null ? ofCommit : ofBean;
    String reason = ofBean == null ? CommitOutcome.ROLLBACK : "EXCEPTION";
    if (failure == null) {
      return saying(reason, "The transaction was marked for rollback.", Fault.DELIVERY);
    }
    if (DatabaseErrors.isAfterRollback(failure)) {
      return saying(
          reason,
          "The database had rolled the transaction back, and the bean has continued. It may have caught an SQL error, such as a deadlock.",
          Fault.DELIVERY);
    }
    List<Throwable> causes = DatabaseErrors.causes(failure).toList();
    for (Throwable cause : causes) {
      if (cause instanceof RestanteException refusal) {
        return ofRestante(reason, refusal, couldTake);
      }
      if (cause instanceof Refusal refusal) {
        return saying(
            reason,
            refusal.code() + ": " + refusal.getMessage(),
            faultOf(refusal.code(), refusal.mayPass()));
      }
    }
    Throwable root = causes.get(causes.size() - 1);
    return new FailedDelivery(
        reason,
        root.toString(),
        (ofBean == null ? "The commit has failed with " : "The bean has thrown ")
            + root.getClass().getName()
            + ".",
        Fault.DELIVERY);
  }

  private static FailedDelivery ofRestante(
      String reason, RestanteException refusal, Predicate<Address> couldTake) {
    SQLException error = DatabaseErrors.rootCause(refusal).orElse(null);
    if (error != null
        && !(refusal instanceof DecisionFailure)
        && !DatabaseErrors.isOfWholeDatabase(refusal)
        && !DatabaseErrors.isRepeatable(refusal)) {
      return saying(
          reason,
          "A statement of Restante has failed with the database error %d, state %s."
              .formatted(error.getErrorCode(), error.getSQLState()),
          Fault.DELIVERY);
    }
    String text = refusal.code() + ": " + refusal.getMessage();
    Fault fault = faultOf(refusal.code().name(), refusal.retryAfter().isPresent());
    if (fault == Fault.TARGET
        && refusal.code() == ErrorCode.RESOURCE_EXHAUSTED
        && refusal instanceof ItemRefusal full
        && !couldTake.test(full.resource())) {
      return saying(
          reason, text + " The transaction sends more than its whole quota.", Fault.DELIVERY);
    }
    return saying(reason, text, fault);
  }

  private static Fault faultOf(String code, boolean isForNow) {
    if (OUTAGE_CODES.contains(code)) {
      return Fault.OUTAGE;
    }
    return ItemRefusal.passes(code, isForNow) ? Fault.TARGET : Fault.DELIVERY;
  }

  private static FailedDelivery saying(String reason, String text, Fault fault) {
    return new FailedDelivery(reason, text, text, fault);
  }
}
