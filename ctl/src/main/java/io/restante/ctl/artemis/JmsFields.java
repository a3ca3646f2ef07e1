package io.restante.ctl.artemis;

import io.restante.defaults.JmsPolicies;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryPolicy;
import io.restante.topic.GroupSettings;
import io.restante.topic.TopicSettings;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The fields that give a definition the {@link JmsPolicies}: those in which they differ from the
 * defaults of REST. A field has the name of its component, so a new policy needs no change here.
 */
final class JmsFields {
  private JmsFields() {}

  static Map<String, Object> ofQueue() {
    return differences(JmsPolicies.QUEUE, QueuePolicy.DEFAULT);
  }

  static Map<String, Object> ofTopic() {
    return differences(JmsPolicies.TOPIC, TopicSettings.DEFAULT);
  }

  static Map<String, Object> ofGroup() {
    return differences(JmsPolicies.GROUP, GroupSettings.DEFAULT);
  }

  private static Map<String, Object> differences(Record settings, Record usual) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (RecordComponent component : settings.getClass().getRecordComponents()) {
      Object value = read(component, settings);
      Object other = read(component, usual);
      if (value instanceof RetryPolicy retry) {
        differences(retry, (RetryPolicy) other)
            .forEach((name, part) -> fields.put("retry" + capitalized(name), part));
      } else if (!Objects.equals(value, other)) {
        fields.put(component.getName(), plain(value));
      }
    }
    return fields;
  }

  /** Returns the value as a definition has it. */
  private static Object plain(Object value) {
    return switch (value) {
      case Enum<?> constant -> constant.name();
      case Integer number -> Long.valueOf(number);
      default -> value;
    };
  }

  private static String capitalized(String name) {
    return Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }

  private static Object read(RecordComponent component, Record owner) {
    try {
      return component.getAccessor().invoke(owner);
    } catch (ReflectiveOperationException notPublic) {
      throw new LinkageError("The settings are public records.", notPublic);
    }
  }
}
