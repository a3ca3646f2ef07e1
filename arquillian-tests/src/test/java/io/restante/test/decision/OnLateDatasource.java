package io.restante.test.decision;

import io.restante.inbox.guard.InboxGuard;
import io.restante.inbox.guard.InboxGuarded;
import io.restante.test.decision.inbox.BookingConsumer;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.interceptor.Interceptors;
import jakarta.jms.MessageListener;

/** An MDB whose datasource does not exist at its deployment. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "Late"))
@Interceptors(InboxGuard.class)
@InboxGuarded(scope = "Late", id = "orderId", datasource = "java:jboss/datasources/Late")
public class OnLateDatasource extends BookingConsumer implements MessageListener {}
