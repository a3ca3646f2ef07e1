package io.restante.jms.connection;

import jakarta.jms.BytesMessage;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;

/**
 * Lets a message return the destinations that it was given. Qpid JMS returns its own objects, and a
 * queue of Artemis from JNDI is equal to none of them. One proxy serves all six types of messages.
 *
 * <p>As in Artemis, a correlation id that is text has no bytes. Qpid JMS throws in this case.
 */
public final class MessageDestinationProxy implements InvocationHandler {

  private static final List<Class<?>> TYPES =
      List.of(
          TextMessage.class,
          BytesMessage.class,
          MapMessage.class,
          ObjectMessage.class,
          StreamMessage.class,
          Message.class);

  private final Message message;

  /** Each is null while the message has its own. */
  private Destination destination;

  private Destination replyTo;

  private MessageDestinationProxy(Message message, Destination destination) {
    this.message = message;
    this.destination = destination;
  }

  /**
   * Returns a message of Qpid JMS as applications get it.
   *
   * @param destination may be null
   */
  public static Message around(Message message, Destination destination) {
    Class<?> type =
        TYPES.stream().filter(each -> each.isInstance(message)).findFirst().orElseThrow();
    return (Message)
        Proxy.newProxyInstance(
            MessageDestinationProxy.class.getClassLoader(),
            new Class<?>[] {type},
            new MessageDestinationProxy(message, destination));
  }

  /** Returns the message inside a proxy, and any other object as it is. */
  static Object inside(Object message) {
    return message instanceof Proxy
            && Proxy.getInvocationHandler(message) instanceof MessageDestinationProxy given
        ? given.message
        : message;
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    return switch (method.getName()) {
      case "getJMSDestination" -> destination == null ? message.getJMSDestination() : destination;
      case "getJMSReplyTo" -> replyTo == null ? message.getJMSReplyTo() : replyTo;
      case "setJMSDestination" -> {
        message.setJMSDestination((Destination) arguments[0]);
        destination = (Destination) arguments[0];
        yield null;
      }
      case "setJMSReplyTo" -> {
        message.setJMSReplyTo((Destination) arguments[0]);
        replyTo = (Destination) arguments[0];
        yield null;
      }
      case "getJMSCorrelationIDAsBytes" -> correlationBytes();
      case "equals" -> message.equals(inside(arguments[0]));
      default -> {
        try {
          yield method.invoke(message, arguments);
        } catch (InvocationTargetException failure) {
          throw failure.getCause();
        }
      }
    };
  }

  private byte[] correlationBytes() {
    try {
      return message.getJMSCorrelationIDAsBytes();
    } catch (JMSException notBinary) {
      return null;
    }
  }
}
