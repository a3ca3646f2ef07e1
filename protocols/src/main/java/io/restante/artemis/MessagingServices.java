package io.restante.artemis;

import io.restante.platform.server.ServerMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Reads the running services of WildFly's messaging subsystem. Unlike the management model, they
 * need no role, and include the destinations of all deployments.
 */
final class MessagingServices {

  /** A part of a service name has quotes if it contains a dot. */
  private static final String PART = "([^.\"]+|\"[^\"]+\")";

  private static final Pattern BROKER =
      Pattern.compile(Pattern.quote("org.wildfly.messaging.activemq.server.") + PART);
  private static final Pattern QUEUE = Pattern.compile(BROKER + "[.]jms[.]queue[.]" + PART);

  /** A JMS queue that the server or a deployment defines. The selector may be empty. */
  record QueueDefinition(String name, String selector) {}

  private interface ServiceReader<T> {
    T read(Object service) throws ReflectiveOperationException;
  }

  private MessagingServices() {}

  /** Returns the {@code ActiveMQServer} of each broker. */
  static List<Object> brokers() {
    return read(
        BROKER,
        service -> ServerMember.BROKER_DELEGATE.call(ServerMember.BROKER_VALUE.call(service)));
  }

  /** Returns the current definitions. Artemis itself keeps a queue after its undeployment. */
  static List<QueueDefinition> queueDefinitions() {
    return read(
        QUEUE,
        service ->
            new QueueDefinition(
                (String) ServerMember.QUEUE_NAME.read(service),
                Objects.toString(ServerMember.QUEUE_SELECTOR.read(service), "")));
  }

  private static <T> List<T> read(Pattern names, ServiceReader<T> reader) {
    try {
      Object container = ServerMember.SERVICE_CONTAINER.callStatic();
      List<T> found = new ArrayList<>();
      for (Object name : (List<?>) ServerMember.SERVICE_NAMES.call(container)) {
        if (names.matcher((String) ServerMember.CANONICAL_NAME.call(name)).matches()) {
          Object controller = ServerMember.SERVICE_CONTROLLER.call(container, name);
          if (controller != null
              && ServerMember.SERVICE_STATE.call(controller).toString().equals("UP")) {
            found.add(reader.read(ServerMember.SERVICE.call(controller)));
          }
        }
      }
      return found;
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException("The services of Artemis cannot be read.", failure);
    }
  }
}
