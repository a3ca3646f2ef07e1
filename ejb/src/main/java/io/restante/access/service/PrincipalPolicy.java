package io.restante.access.service;

import java.util.List;

/** A principal and all its grants. */
public record PrincipalPolicy(PrincipalState principal, List<Grant> grants) {
  public PrincipalPolicy {
    grants = List.copyOf(grants);
  }

  /** Returns the domains that the grants have by name. */
  public List<String> namedDomains() {
    return grants.stream().map(Grant::domain).filter(name -> !name.equals("*")).distinct().toList();
  }
}
