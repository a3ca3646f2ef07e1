package io.restante.test.decision.inbox;

import io.restante.inbox.guard.InboxGuard;
import io.restante.inbox.guard.InboxGuarded;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.interceptor.Interceptors;
import jakarta.jms.MessageListener;

@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(propertyName = "destination", propertyValue = "MariaDbXa"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
    })
@Interceptors(InboxGuard.class)
@InboxGuarded(
    scope = "MariaDbXa",
    id = "orderId",
    datasource = TransactionHooks.DATASOURCES + "MariaDbXa")
public class OnMariaDbXa extends BookingConsumer implements MessageListener {}
