package io.restante.access.service;

import io.restante.identifier.Identifiers;

/**
 * The principals that a list selects.
 *
 * @param prefix the start of their names, or {@code ""}
 * @param resource only principals that are not disabled, and have a grant on this resource of the
 *     domain. If it is null, so is the domain
 * @param subject only the principal with this subject, or null
 * @param kind only principals of this kind, or null
 */
public record PrincipalFilter(
    String prefix, String domain, String resource, String subject, PrincipalKind kind) {
  /**
   * @throws io.restante.error.ValidationFailedException if a component is malformed
   */
  public PrincipalFilter {
    if (!prefix.isEmpty()) {
      Identifiers.requireConfidential("prefix", prefix);
    }
    if (subject != null) {
      Principal.requireSubject(subject);
    }
    if (domain != null || resource != null) {
      Identifiers.require("domain", domain);
      Grant.requirePattern(resource);
    }
  }
}
