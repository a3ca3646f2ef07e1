package io.restante.ctl.definition;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.terminal.Json;
import io.restante.identifier.JmsNames;
import io.restante.identifier.Times;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * One thing as the server has it.
 *
 * @param settings in the form in which the reader returns them, so that the two can be compared
 * @param state the whole answer, with the counters
 */
record ExistingResource(Address address, Map<String, Object> settings, JsonObject state) {
  private static final Set<String> TIMES = Set.of("at", "from", "until");
  private static final Pattern TEMPORARY =
      Pattern.compile("tmp\\.([0-9a-f]{8}-[0-9a-f-]{27}|.*~\\w+)|" + JmsNames.DELAYED_EVENTS);

  static ExistingResource of(Address address, JsonObject state) {
    Map<String, Object> settings = new LinkedHashMap<>();
    for (String field : Fields.of(address.kind()).keySet()) {
      if (state.has(field)) {
        settings.put(field, value(state, field));
      }
    }
    settings.remove("prefix", "");
    return new ExistingResource(address, settings, state);
  }

  /** Returns a counter, which is 0 if it is absent. */
  long count(String field) {
    return state.has(field) ? state.number(field) : 0;
  }

  boolean isDisabled() {
    return state.has("disabledAt");
  }

  /** Returns true for the principal and the mailbox of an enrolled device. */
  boolean isEnrolled() {
    return state.has("device") || state.flag("enrolled");
  }

  /**
   * Returns true for things that a file does not manage. The first administrator has another name
   * in each installation. A disabled principal and a schedule that has ended are history. A
   * temporary resource of JMS ends with its client. Restante creates the queue of delayed events. A
   * file would create the two parts of an enrolled device without their link.
   */
  boolean isUnmanaged() {
    return switch (address.kind()) {
      case PRINCIPAL ->
          isEnrolled()
              || isDisabled()
              || address.name().equals("administrator-" + state.text("principalId"));
      case MAILBOX -> isEnrolled();
      case SCHEDULE -> "ENDED".equals(state.text("state"));
      case QUEUE, TOPIC, GROUP ->
          address.names().stream().skip(1).anyMatch(TEMPORARY.asMatchPredicate());
      default -> false;
    };
  }

  List<Address> targets() {
    return Definition.targets(address, settings);
  }

  private static Object value(JsonObject state, String field) {
    if (TIMES.contains(field)) {
      return Times.parse(field, state.text(field)).toString();
    }
    return field.equals("retryFactor")
        ? state.decimal(field)
        : canonical(Json.read(state.json(field)));
  }

  private static Object canonical(Object value) {
    if (value instanceof Map<?, ?> fields) {
      Map<String, Object> sorted = new TreeMap<>();
      fields.forEach((name, each) -> sorted.put(name.toString(), canonical(each)));
      sorted.values().removeIf(Shapes::isEmpty);
      return sorted;
    }
    return value instanceof List<?> items
        ? Shapes.sorted(items.stream().map(ExistingResource::canonical).toList())
        : value;
  }
}
