package org.example.guarded;

import io.restante.inbox.Inbox;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxScope;
import jakarta.ejb.EJB;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Calls the inbox itself, and returns whatever the outcome is. */
public class ClaimingConsumer implements MessageListener {
  @EJB(lookup = Inbox.JNDI_NAME)
  private Inbox inbox;

  @Override
  public void onMessage(Message message) {
    inbox.process(
        InboxScope.of("guarded"),
        InboxMessage.of(OrderHandler.orderOf(message), "order"),
        attempt -> {
          OrderHandler.handle(message);
          return null;
        });
  }
}
