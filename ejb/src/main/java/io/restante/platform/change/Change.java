package io.restante.platform.change;

/**
 * Names the principal or the resource that has changed. Both components are stored in the log.
 *
 * @param kind {@code PRINCIPAL}, {@code ALL}, or the name of a kind of resources
 */
public record Change(String kind, String id) {
  /** Anything may have changed. */
  public static final Change ALL = new Change("ALL", "");

  private static final String PRINCIPAL = "PRINCIPAL";

  /** Returns the change of a principal, or of its grants, subject or tokens. */
  public static Change ofPrincipal(String principalId) {
    return new Change(PRINCIPAL, principalId);
  }

  public static Change ofResource(String kind, long id) {
    return new Change(kind, Long.toString(id));
  }

  void reportTo(ChangeListener listener) {
    if (kind.equals(PRINCIPAL)) {
      listener.principalChanged(id);
    } else {
      listener.resourceChanged(kind, Long.parseLong(id));
    }
  }
}
