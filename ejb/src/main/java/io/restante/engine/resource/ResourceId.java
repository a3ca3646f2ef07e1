package io.restante.engine.resource;

import java.util.Comparator;

/** Identifies a resource. Ids are unique within their kind only. */
public record ResourceId(ResourceKind kind, long id) {
  /** The order in which transactions lock resources. */
  public static final Comparator<ResourceId> LOCK_ORDER =
      Comparator.comparing(ResourceId::kind).thenComparing(ResourceId::id);
}
