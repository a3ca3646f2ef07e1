package io.restante.test.inbox;

import io.restante.inbox.guard.InboxGuarded;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Has the settings of the guard, but does not name the guard as its interceptor. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(
            propertyName = "destinationLookup",
            propertyValue = "java:/GuardedOrders"))
@InboxGuarded(scope = "guarded")
public class HalfGuardedConsumer implements MessageListener {
  @Override
  public void onMessage(Message message) {}
}
