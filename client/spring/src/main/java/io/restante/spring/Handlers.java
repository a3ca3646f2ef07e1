package io.restante.spring;

import io.restante.client.request.AtomicCommand;
import io.restante.client.worker.DeadLetterException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The methods of one listener, by the type of the messages that each one takes. */
record Handlers(Map<String, ListenerMethod> byType, Optional<ListenerMethod> forOthers) {

  static Handlers of(ListenerMethod only) {
    return new Handlers(Map.of(), Optional.of(only));
  }

  /**
   * @param resolve replaces the placeholders in a type
   */
  static Handlers of(Map<ListenerMethod, RestanteHandler> methods, UnaryOperator<String> resolve) {
    Map<String, ListenerMethod> byType = new HashMap<>();
    List<ListenerMethod> defaults = new ArrayList<>();
    methods.forEach(
        (method, annotation) -> {
          for (String type : typesOf(method, annotation)) {
            if (byType.put(resolve.apply(type), method) != null) {
              throw method.invalid("takes the type " + type + ", as another method does.");
            }
          }
          if (annotation.isDefault()) {
            defaults.add(method);
          }
        });
    if (defaults.size() > 1) {
      throw defaults.get(0).invalid("is the default, as another method is.");
    }
    return new Handlers(byType, defaults.stream().findFirst());
  }

  List<ListenerMethod> all() {
    return Stream.concat(byType.values().stream(), forOthers.stream()).distinct().toList();
  }

  /** Returns the method that gets all messages, as a mailbox and a batch need it. */
  ListenerMethod only() {
    if (!byType.isEmpty()) {
      throw invalid("is chosen by type. That needs a queue or a group, and no batchSize.");
    }
    return forOthers.orElseThrow();
  }

  boolean returnCommands() {
    return all().stream().anyMatch(ListenerMethod::returnsCommand);
  }

  /** Calls the method for a message. For a method without a result, the command is empty. */
  AtomicCommand call(Incoming message) throws Exception {
    ListenerMethod method =
        Optional.ofNullable(message.type())
            .map(byType::get)
            .or(() -> forOthers)
            .orElseThrow(
                () ->
                    new DeadLetterException(
                        "NO_HANDLER",
                        new IllegalArgumentException(
                            "No method takes the type " + message.type() + ".")));
    AtomicCommand command = method.call(message);
    return method.returnsCommand() ? command : AtomicCommand.create();
  }

  IllegalStateException invalid(String problem) {
    return all().get(0).invalid(problem);
  }

  private static List<String> typesOf(ListenerMethod method, RestanteHandler annotation) {
    if (annotation.value().length > 0 || annotation.isDefault()) {
      return List.of(annotation.value());
    }
    return List.of(
        method
            .payloadClass()
            .orElseThrow(
                () -> method.invalid("has no payload class. Name its type in @RestanteHandler."))
            .getSimpleName());
  }
}
