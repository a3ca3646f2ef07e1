package io.restante.access.service;

import io.restante.access.audit.AuditEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Describes added and removed grants for the audit. */
final class GrantChanges {

  private GrantChanges() {}

  /**
   * Returns one entry for each domain whose grants change, so that the filter by domain finds it.
   */
  static List<AuditEntry> entries(AuditEntry action, List<Grant> before, List<Grant> after) {
    Map<String, List<String>> ofDomains = new TreeMap<>();
    note(ofDomains, "added", after, Set.copyOf(before));
    note(ofDomains, "removed", before, Set.copyOf(after));
    return ofDomains.isEmpty()
        ? List.of(action)
        : ofDomains.entrySet().stream()
            .map(
                domain ->
                    action
                        .in(domain.getKey().equals("*") ? null : domain.getKey())
                        .withChanges(domain.getValue()))
            .toList();
  }

  private static void note(
      Map<String, List<String>> ofDomains, String verb, List<Grant> grants, Set<Grant> others) {
    grants.stream()
        .distinct()
        .filter(grant -> !others.contains(grant))
        .forEach(
            grant ->
                ofDomains
                    .computeIfAbsent(grant.domain(), same -> new ArrayList<>())
                    .add(verb + " " + grant.capability().text() + "=" + grant.resource()));
  }
}
