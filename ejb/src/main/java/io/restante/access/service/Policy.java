package io.restante.access.service;

import java.util.List;

/** A principal and all its grants. */
public record Policy(PrincipalState principal, List<Grant> grants) {
  public Policy {
    grants = List.copyOf(grants);
  }
}
