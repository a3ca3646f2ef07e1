package io.restante.test.decision.inbox;

import io.restante.inbox.guard.InboxGuard;
import io.restante.inbox.guard.InboxGuarded;
import io.restante.test.jms.scripted.Gates;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.interceptor.Interceptors;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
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
      Moments.book(
          guarded.datasource(), guarded.scope() + ":" + message.getStringProperty("orderId"));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
    Runnable hold = () -> Gates.pass(guarded.scope());
    switch (String.valueOf(HOLDS.remove(guarded.scope()))) {
      case "handler" -> hold.run();
      case "reserved" -> Moments.whenReserved(hold);
      case "committed" -> Moments.whenCommitted(hold);
      default -> {}
    }
  }

  @MessageDriven(
      activationConfig = {
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "Postgres"),
        @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
      })
  @Interceptors(InboxGuard.class)
  @InboxGuarded(scope = "Postgres", id = "orderId", datasource = Moments.DATASOURCES + "Postgres")
  public static class OnPostgres extends BookingConsumer implements MessageListener {}

  @MessageDriven(
      activationConfig = {
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "PostgresXa"),
        @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
      })
  @Interceptors(InboxGuard.class)
  @InboxGuarded(
      scope = "PostgresXa",
      id = "orderId",
      datasource = Moments.DATASOURCES + "PostgresXa")
  public static class OnPostgresXa extends BookingConsumer implements MessageListener {}

  @MessageDriven(
      activationConfig = {
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "MariaDb"),
        @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
      })
  @Interceptors(InboxGuard.class)
  @InboxGuarded(scope = "MariaDb", id = "orderId", datasource = Moments.DATASOURCES + "MariaDb")
  public static class OnMariaDb extends BookingConsumer implements MessageListener {}

  @MessageDriven(
      activationConfig = {
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "MariaDbXa"),
        @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
      })
  @Interceptors(InboxGuard.class)
  @InboxGuarded(scope = "MariaDbXa", id = "orderId", datasource = Moments.DATASOURCES + "MariaDbXa")
  public static class OnMariaDbXa extends BookingConsumer implements MessageListener {}

  @MessageDriven(
      activationConfig = {
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "Restante"),
        @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
      })
  @Interceptors(InboxGuard.class)
  @InboxGuarded(scope = "Restante", id = "orderId", datasource = Moments.DATASOURCES + "Postgres")
  public static class OnRestante extends BookingConsumer implements MessageListener {}
}
