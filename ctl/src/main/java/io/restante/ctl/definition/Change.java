package io.restante.ctl.definition;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * One step of a plan.
 *
 * @param wanted null for a deletion
 * @param present null for a creation
 * @param obstacle why the step cannot be made now, or null
 */
record Change(
    Definition wanted, ExistingResource present, List<Difference> differences, String obstacle) {
  static Change deletion(ExistingResource present, String obstacle) {
    return new Change(null, present, List.of(), obstacle);
  }

  Address address() {
    return wanted == null ? present.address() : wanted.address();
  }

  String action() {
    if (wanted == null) {
      return address().kind() == Kind.PRINCIPAL ? "disable" : "delete";
    }
    return present == null ? "create" : "change";
  }

  boolean touches(String... fields) {
    return differences.stream().map(Difference::field).anyMatch(List.of(fields)::contains);
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(action() + ' ' + address());
    differences.forEach(difference -> lines.add("  " + difference.line()));
    Losses.of(this).forEach(loss -> lines.add("  Warning: " + loss));
    if (obstacle != null) {
      lines.add("  ! " + obstacle);
    }
    return lines;
  }

  JsonObject toJson() {
    List<String> losses = Losses.of(this);
    return JsonObject.of("action", action())
        .with("kind", address().kind().word())
        .with("name", address().path())
        .with("fields", differences.stream().map(Difference::toJson).toList())
        .with("losses", losses.isEmpty() ? null : losses)
        .with("obstacle", obstacle);
  }
}
