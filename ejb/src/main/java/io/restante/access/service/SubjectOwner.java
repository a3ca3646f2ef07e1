package io.restante.access.service;

import io.restante.access.Caller;

/**
 * The principal of a subject. One statement reads both components, so that no node combines a new
 * issuer with a subject that was cleared for it.
 *
 * @param issuer the issuer to which the subject belongs, or null if no JWT was accepted yet
 */
public record SubjectOwner(Caller caller, String issuer) {
  public SubjectOwner {
    // All entries of the cache share one copy.
    issuer = issuer == null ? null : issuer.intern();
  }
}
