package io.restante.engine.resource;

import io.restante.platform.change.Change;
import java.util.Comparator;

/** Identifies a resource. Ids are unique within their kind only. */
public record ResourceId(ResourceKind kind, long id) {
  /** The order in which transactions lock resources. */
  public static final Comparator<ResourceId> LOCK_ORDER =
      Comparator.comparing(ResourceId::kind).thenComparingLong(ResourceId::id);

  /** Returns the name of this resource in the change log. */
  public Change change() {
    return Change.ofResource(kind.name(), id);
  }
}
