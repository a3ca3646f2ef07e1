package io.restante.ctl.artemis;

import io.restante.client.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What has no counterpart in Restante, each with advice. */
final class Report {
  private static final int PLACES_SHOWN = 5;

  private final Map<Finding, Set<String>> places = new LinkedHashMap<>();

  private record Finding(String level, String subject, String advice) {}

  /** Notes something that stops working, or works differently, unless the team acts. */
  void problem(String where, String subject, String advice) {
    add(where, new Finding("PROBLEM", subject, advice));
  }

  void note(String where, String subject, String advice) {
    add(where, new Finding("NOTE", subject, advice));
  }

  boolean hasProblems() {
    return places.keySet().stream().anyMatch(Report::isProblem);
  }

  List<JsonObject> json() {
    return sorted()
        .map(
            found ->
                JsonObject.of("level", found.level())
                    .with("subject", found.subject())
                    .with("advice", found.advice())
                    .with("places", List.copyOf(places.get(found))))
        .toList();
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    sorted()
        .forEach(
            found -> {
              Set<String> all = places.get(found);
              lines.add(found.level() + " " + found.subject());
              all.stream().limit(PLACES_SHOWN).forEach(place -> lines.add("  at " + place));
              if (all.size() > PLACES_SHOWN) {
                lines.add("  and %s more, which --json lists".formatted(all.size() - PLACES_SHOWN));
              }
              lines.addAll(List.of("  " + found.advice(), ""));
            });
    return lines;
  }

  private void add(String where, Finding finding) {
    places.computeIfAbsent(finding, same -> new LinkedHashSet<>()).add(where);
  }

  private Stream<Finding> sorted() {
    return places.keySet().stream().sorted(Comparator.comparing(found -> !isProblem(found)));
  }

  private static boolean isProblem(Finding finding) {
    return finding.level().equals("PROBLEM");
  }
}
