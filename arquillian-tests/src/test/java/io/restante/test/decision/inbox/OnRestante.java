package io.restante.test.decision.inbox;

import io.restante.inbox.guard.InboxGuard;
import io.restante.inbox.guard.InboxGuarded;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.interceptor.Interceptors;
import jakarta.jms.MessageListener;

@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(propertyName = "destination", propertyValue = "Restante"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
    })
@Interceptors(InboxGuard.class)
@InboxGuarded(
    scope = "Restante",
    id = "orderId",
    datasource = TransactionHooks.DATASOURCES + "Postgres")
public class OnRestante extends BookingConsumer implements MessageListener {}
