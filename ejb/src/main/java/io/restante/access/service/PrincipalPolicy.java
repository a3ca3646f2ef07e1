package io.restante.access.service;

import java.util.List;

/** A principal and all its grants. */
public record PrincipalPolicy(PrincipalState principal, List<Grant> grants) {
  public PrincipalPolicy {
    grants = List.copyOf(grants);
  }
}
