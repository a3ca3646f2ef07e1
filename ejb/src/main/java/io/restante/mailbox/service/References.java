package io.restante.mailbox.service;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds out which mailboxes of {@code acknowledgeTo}, or which queues of {@code reportTo}, were
 * deleted. They are not locked.
 */
final class References {

  private final ResourceKind kind;
  private final Function<Collection<Long>, List<Long>> existing;
  private final Set<Long> declared = new HashSet<>();
  private final Set<Long> deleted = new HashSet<>();

  References(ResourceKind kind, Function<Collection<Long>, List<Long>> existing) {
    this.kind = kind;
    this.existing = existing;
  }

  /** Declares a reference. The id may be null. */
  void expect(Long id) {
    if (id != null) {
      declared.add(id);
    }
  }

  /** Looks for those declared resources that the transaction has not locked. */
  void read(Set<Long> locked) {
    declared.stream().filter(id -> !locked.contains(id)).forEach(deleted::add);
    if (!deleted.isEmpty()) {
      existing.apply(deleted).forEach(deleted::remove);
    }
  }

  /** Returns true if a declared resource was deleted. The id may be null. */
  boolean isDeleted(Long id) {
    return deleted.contains(id);
  }

  Stream<ResourceId> deleted() {
    return deleted.stream().map(kind::resource);
  }
}
