package io.restante.ctl.definition;

import io.restante.client.json.JsonObject;
import io.restante.ctl.yaml.YamlWriter;

/**
 * One field that a change sets. Each grant is a difference of its own.
 *
 * @param from null if the field or the grant is new
 * @param to null if it is removed
 */
record Difference(String field, Object from, Object to) {
  static final String ITEM = "item";

  /** Returns a line that never has the content of an item. */
  String line() {
    if (field.equals(ITEM)) {
      return "~ item: " + to;
    }
    if (from == null || to == null) {
      return (from == null ? "+ " : "- ")
          + field
          + ": "
          + YamlWriter.inline(from == null ? to : from);
    }
    return "~ " + field + ": " + YamlWriter.inline(from) + " -> " + YamlWriter.inline(to);
  }

  JsonObject toJson() {
    return JsonObject.of("field", field).with("from", from).with("to", to);
  }
}
