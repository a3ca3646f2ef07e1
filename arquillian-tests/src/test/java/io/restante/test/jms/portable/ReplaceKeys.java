package io.restante.test.jms.portable;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;

/** The reference's example for passing a received message on. */
public final class ReplaceKeys {
  private ReplaceKeys() {}

  public static void clear(Message message) throws JMSException {
    Map<String, Object> kept = new HashMap<>();
    Enumeration<?> names = message.getPropertyNames();
    for (Object name : Collections.list(names)) {
      kept.put((String) name, message.getObjectProperty((String) name));
    }
    kept.remove("restanteReplaceKey");
    kept.remove("JMSXDeliveryCount");
    message.clearProperties();
    for (Map.Entry<String, Object> property : kept.entrySet()) {
      message.setObjectProperty(property.getKey(), property.getValue());
    }
  }
}
