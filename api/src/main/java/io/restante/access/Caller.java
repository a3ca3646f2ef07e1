package io.restante.access;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;

/**
 * A principal of Restante, on whose behalf an application calls a session bean. Restante checks the
 * grants of this principal.
 *
 * <p>Over REST, the principal is that of the token. An application on the server gives its own
 * principal: by {@linkplain #named name}, which can be the same in each installation, or by id.
 *
 * @param principalId the id of the principal, such as {@code 01a22970-0763-7215-81a6-d387ccab483c};
 *     null if the caller has a name
 * @param name the name of the principal; null if the caller has an id
 */
public record Caller(String principalId, String name) {
  /**
   * @throws ValidationFailedException unless exactly one component is given, as a valid identifier
   */
  public Caller {
    if (name == null) {
      Identifiers.requireConfidential("principalId", principalId);
    } else if (principalId == null) {
      Identifiers.requireConfidential("name", name);
    } else {
      throw new ValidationFailedException("name", "must be absent if principalId is given");
    }
  }

  /**
   * Creates the caller with the id of a principal.
   *
   * @throws ValidationFailedException if the id is absent or no valid identifier
   */
  public Caller(String principalId) {
    this(principalId, null);
  }

  /**
   * Returns the caller with the name of a principal. Each call of a session bean looks the name up.
   * The call fails with {@code UNAUTHENTICATED} unless an enabled principal of the kind {@code
   * APPLICATION} has the name.
   *
   * @throws ValidationFailedException if the name is absent or no valid identifier
   */
  public static Caller named(String name) {
    Identifiers.requireConfidential("name", name);
    return new Caller(null, name);
  }

  /** Returns a text without the name, which may be that of a device. */
  @Override
  public String toString() {
    return name == null ? "Caller[principalId=" + principalId + "]" : "Caller[named]";
  }
}
