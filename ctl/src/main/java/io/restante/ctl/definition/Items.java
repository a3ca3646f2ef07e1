package io.restante.ctl.definition;

import io.restante.client.json.JsonObject;
import io.restante.ctl.terminal.Json;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The item of a schedule, in the form in which a file has it. */
final class Items {
  /** The field that {@link Installation} adds to the state of a schedule. */
  static final String FIELD = "item";

  private static final Map<String, Object> DEFAULTS =
      Map.of(
          "protocolVersion",
          1L,
          "schemaVersion",
          1L,
          "priority",
          4L,
          "headers",
          Map.of(),
          "wake",
          true);

  private Items() {}

  /** Returns the item for an export, if the caller could read it. */
  static Optional<Map<String, Object>> of(ExistingResource schedule) {
    return Optional.ofNullable(schedule.state().object(FIELD)).map(Items::plain);
  }

  /** Returns true if the server is known to have the item of the file. */
  static boolean isStored(Definition wanted, ExistingResource present) {
    Optional<Map<String, Object>> stored = present == null ? Optional.empty() : of(present);
    if (stored.isEmpty()) {
      return false;
    }
    String json = Json.write(wanted.settings().get("send"));
    return Json.fault(json).isEmpty() && stored.get().equals(plain(JsonObject.parse(json)));
  }

  private static Map<String, Object> plain(JsonObject item) {
    Map<String, Object> fields = new TreeMap<>();
    for (String name : item.names()) {
      fields.put(
          name,
          name.equals("payload") ? Json.readExactly(item.json(name)) : Json.read(item.json(name)));
    }
    DEFAULTS.forEach(fields::remove);
    return fields;
  }
}
