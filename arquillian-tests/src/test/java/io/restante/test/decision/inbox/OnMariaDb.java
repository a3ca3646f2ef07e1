package io.restante.test.decision.inbox;

import io.restante.inbox.guard.InboxGuard;
import io.restante.inbox.guard.InboxGuarded;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.interceptor.Interceptors;
import jakarta.jms.MessageListener;

@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(propertyName = "destination", propertyValue = "MariaDb"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
    })
@Interceptors(InboxGuard.class)
@InboxGuarded(
    scope = "MariaDb",
    id = "orderId",
    datasource = TransactionHooks.DATASOURCES + "MariaDb")
public class OnMariaDb extends BookingConsumer implements MessageListener {}
