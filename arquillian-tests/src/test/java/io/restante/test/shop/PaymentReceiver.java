package io.restante.test.shop;

import io.restante.inbox.HandlerFailedException;
import io.restante.inbox.Inbox;
import io.restante.inbox.InboxFailure;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxOutcome;
import io.restante.inbox.InboxScope;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;

@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
public class PaymentReceiver {
  static final InboxScope PAYMENTS = InboxScope.of("payments");

  @EJB(lookup = Inbox.JNDI_NAME)
  private Inbox inbox;

  @EJB private Bookings bookings;
  @Resource private UserTransaction transaction;

  /** Books a payment. Returns false if the sender must keep it, and send it again. */
  public boolean receive(String paymentId, String order) throws Exception {
    InboxMessage message = InboxMessage.of(paymentId, "payment.received");
    Throwable failure;
    transaction.begin();
    try {
      InboxOutcome<Void> outcome =
          inbox.process(
              PAYMENTS,
              message,
              attempt -> {
                bookings.book(order);
                return null;
              });
      if (outcome instanceof InboxOutcome.Processed) {
        transaction.commit();
        return true;
      }
      return outcome instanceof InboxOutcome.AlreadyCompleted;
    } catch (HandlerFailedException e) {
      failure = e.getCause();
    } finally {
      if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
        transaction.rollback();
      }
    }
    return inbox.fail(PAYMENTS, message, failure, 5) instanceof InboxFailure.Ignored;
  }
}
