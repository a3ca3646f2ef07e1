package io.restante.test.harness;

import java.util.Optional;
import org.jboss.dmr.ModelNode;

/** System properties that are changed while the server runs. */
final class SystemProperties {

  private static final String TYPE = "system-property";

  private final Management management;

  SystemProperties(Management management) {
    this.management = management;
  }

  Optional<String> get(String name) {
    ModelNode answer = management.answer(Management.operation("read-resource", TYPE, name));
    return Optional.ofNullable(answer.get("result", "value").asStringOrNull());
  }

  void set(String name, String value) {
    boolean exists = management.exists(TYPE, name);
    ModelNode operation = Management.operation(exists ? "write-attribute" : "add", TYPE, name);
    if (exists) {
      operation.get("name").set("value");
    }
    operation.get("value").set(value);
    management.execute(operation);
  }

  void remove(String name) {
    management.execute(Management.operation("remove", TYPE, name));
  }
}
