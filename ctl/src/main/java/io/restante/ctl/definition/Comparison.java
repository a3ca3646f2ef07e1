package io.restante.ctl.definition;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Compares one definition with the server. As in the API, an absent field keeps its value. */
final class Comparison {
  static final List<String> PLANS = List.of("cron", "every", "at");

  private Comparison() {}

  /**
   * Returns the differences.
   *
   * @param present null if the thing does not exist
   * @param removes whether grants and a subject that the file lacks are removed
   */
  static List<Difference> of(Definition wanted, ExistingResource present, boolean removes) {
    Map<String, Object> has = present == null ? Map.of() : present.settings();
    Map<String, Object> wants = wanted.settings();
    Set<String> replaced = replacedFields(wanted, has, removes);
    List<Difference> differences = new ArrayList<>();
    for (String field : Fields.of(wanted.address().kind()).keySet()) {
      Object from = has.get(field);
      Object to = field.equals("send") ? target(wanted) : wants.get(field);
      boolean same = Objects.equals(from, to) || (Shapes.isEmpty(from) && Shapes.isEmpty(to));
      boolean ignored =
          to == null ? !replaced.contains(field) : field.equals("start") && present != null;
      if (same || ignored) {
        continue;
      }
      if (field.equals("grants")) {
        List<?> held = from == null ? List.of() : (List<?>) from;
        without((List<?>) to, held).forEach(g -> differences.add(new Difference(field, null, g)));
        if (removes) {
          without(held, (List<?>) to).forEach(g -> differences.add(new Difference(field, g, null)));
        }
      } else {
        differences.add(new Difference(field, from, to));
      }
    }
    if (wanted.hasItem() && !Items.isStored(wanted, present)) {
      differences.add(new Difference(Difference.ITEM, null, "is written from the file"));
    }
    return differences;
  }

  /** Returns the fields that lose their value if the file lacks them. */
  private static Set<String> replacedFields(
      Definition wanted, Map<String, Object> has, boolean removes) {
    Map<String, Object> wants = wanted.settings();
    return switch (wanted.address().kind()) {
      case FORWARD -> Set.of("peer", "prefix");
      case PRINCIPAL -> removes ? Set.of("subject") : Set.of();
      case MAILBOX ->
          "UNTIL_FINALIZED".equals(wants.get("retention")) ? Set.of("defaultTtlSeconds") : Set.of();
      case SCHEDULE ->
          PLANS.stream().anyMatch(p -> wants.containsKey(p) && !wants.get(p).equals(has.get(p)))
              ? Set.of("cron", "every", "at", "from", "until")
              : Set.of();
      default -> Set.of();
    };
  }

  /** Returns {@code send} as the API shows it, or null. */
  private static Object target(Definition schedule) {
    return schedule.targets().stream()
        .findFirst()
        .map(target -> Map.of(target.kind().word(), target.name()))
        .orElse(null);
  }

  private static Stream<?> without(List<?> all, List<?> others) {
    return all.stream().filter(each -> !others.contains(each));
  }
}
