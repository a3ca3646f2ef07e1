package io.restante.test.decision.inbox;

import io.restante.inbox.guard.InboxGuarded;
import io.restante.test.jms.scripted.Gates;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Books each order as the row {@code scope:id}. Each scope has a queue with its name. */
public abstract class BookingConsumer {
  /**
   * The moment at which the next delivery of a scope waits, at a gate with the name of the scope.
   */
  static final Map<String, String> HOLDS = new ConcurrentHashMap<>();

  public void onMessage(Message message) {
    InboxGuarded guarded = getClass().getAnnotation(InboxGuarded.class);
    try {
      TransactionHooks.book(
          guarded.datasource(), guarded.scope() + ":" + message.getStringProperty("orderId"));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
    Runnable hold = () -> Gates.pass(guarded.scope());
    switch (String.valueOf(HOLDS.remove(guarded.scope()))) {
      case "handler" -> hold.run();
      case "reserved" -> TransactionHooks.whenReserved(hold);
      case "committed" -> TransactionHooks.whenCommitted(hold);
      default -> {}
    }
  }
}
