package io.restante.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.request.AtomicCommand;
import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.json.JsonMapper;

/** Calls a listener with arguments from a received message. */
final class ListenerMethod {
  private static final Set<Class<?>> MESSAGE_TYPES =
      Set.of(ReceivedMessage.class, ReceivedEvent.class, PendingEnvelope.class);

  /** With {@code @EnableAsync}, Spring runs a method with one of these in another thread. */
  private static final Set<String> ASYNCHRONOUS =
      Set.of(
          "org.springframework.scheduling.annotation.Async",
          "jakarta.ejb.Asynchronous",
          "jakarta.enterprise.concurrent.Asynchronous");

  private final Object bean;
  private final Method declared;
  private final Method invocable;
  private final JsonMapper json;

  ListenerMethod(Object bean, Method method, JsonMapper json) {
    this.bean = bean;
    this.declared = method;
    // The call passes the bean's proxy, so a transaction commits before the acknowledgement.
    this.invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
    this.json = json;
    ReflectionUtils.makeAccessible(invocable);
  }

  /** Checks that the method can handle messages of this type. */
  void requireHandlerOf(Class<?> messageType) {
    if (declared.getReturnType() != void.class
        && (!returnsCommand() || messageType == PendingEnvelope.class)) {
      throw invalid("must return void, or an AtomicCommand for a queue or group.");
    }
    if (isAsynchronous(declared) || isAsynchronous(AopUtils.getTargetClass(bean))) {
      throw invalid(
          "is asynchronous, so its message would be acknowledged before it is handled."
              + " Remove @Async, and set the concurrency of the listener.");
    }
    if (MESSAGE_TYPES.stream().anyMatch(type -> type != messageType && takes(type))) {
      throw invalid("gets a " + messageType.getSimpleName() + ". Change its parameter.");
    }
  }

  boolean returnsCommand() {
    return declared.getReturnType() == AtomicCommand.class;
  }

  /**
   * Calls the method. An ACK envelope has no payload, and a kind that is newer than this client may
   * have none. Only a method without a payload gets them.
   */
  void call(PendingEnvelope envelope) throws Exception {
    if ((envelope.kind() != EnvelopeKind.ACK && envelope.body() != null)
        || (declared.getParameterCount() == 1 && takes(PendingEnvelope.class))) {
      call(envelope, envelope.body());
    }
  }

  /** Calls the method, and returns its command or null. */
  AtomicCommand call(ReceivedMessage message) throws Exception {
    return call(message, message.bytes());
  }

  /** Calls the method, and returns its command or null. */
  AtomicCommand call(ReceivedEvent event) throws Exception {
    return call(event, event.bytes());
  }

  private AtomicCommand call(Object message, byte[] body) throws Exception {
    Object[] arguments =
        Stream.of(declared.getGenericParameterTypes())
            .map(type -> argument(type, message, body))
            .toArray();
    try {
      return (AtomicCommand) invocable.invoke(bean, arguments);
    } catch (InvocationTargetException wrapper) {
      if (wrapper.getCause() instanceof Error error) {
        throw error;
      }
      throw wrapper.getCause() instanceof Exception failure ? failure : wrapper;
    }
  }

  IllegalStateException invalid(String problem) {
    return new IllegalStateException(
        "The listener %s.%s %s"
            .formatted(declared.getDeclaringClass().getName(), declared.getName(), problem));
  }

  private static boolean isAsynchronous(AnnotatedElement element) {
    MergedAnnotations annotations =
        MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    return ASYNCHRONOUS.stream().anyMatch(annotations::isPresent);
  }

  private boolean takes(Class<?> type) {
    return List.of(declared.getParameterTypes()).contains(type);
  }

  private Object argument(Type type, Object message, byte[] body) {
    if (type.equals(message.getClass())) {
      return message;
    }
    if (type.equals(byte[].class)) {
      return body;
    }
    return type.equals(String.class)
        ? new String(body, UTF_8)
        : json.readValue(body, json.constructType(type));
  }
}
