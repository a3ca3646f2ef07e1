package application;

import io.restante.inbox.guard.InboxGuard;
import io.restante.inbox.guard.InboxGuarded;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.interceptor.Interceptors;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the messages that pass the guard. One session keeps their order. */
@JMSDestinationDefinition(
    name = Consumer.QUEUE,
    interfaceName = "jakarta.jms.Queue",
    destinationName = "restante.test.format-1")
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = Consumer.QUEUE),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
    })
@Interceptors(InboxGuard.class)
@InboxGuarded(scope = "format-1", id = "orderId")
public class Consumer implements MessageListener {
  static final String QUEUE = "java:global/format-1/orders";
  static final List<String> HANDLED = new CopyOnWriteArrayList<>();

  @Override
  public void onMessage(Message message) {
    try {
      HANDLED.add(message.getBody(String.class));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
