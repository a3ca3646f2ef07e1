package io.restante.ctl.definition;

import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Changes that can be made at the same time: adjacent creations of one kind, of which none names
 * another. A change or deletion of an existing resource is made alone, so nothing passes it before
 * its precondition is checked.
 */
final class ConcurrentChanges {
  private final List<Change> changes = new ArrayList<>();
  private final Set<Address> created = new HashSet<>();
  private final Set<Address> named = new HashSet<>();

  private ConcurrentChanges() {}

  /** Splits changes into parts, and keeps their order. Each part must end before the next. */
  static List<List<Change>> of(List<Change> all) {
    List<ConcurrentChanges> parts = new ArrayList<>();
    for (Change change : all) {
      if (parts.isEmpty() || !parts.getLast().admits(change)) {
        parts.add(new ConcurrentChanges());
      }
      parts.getLast().add(change);
    }
    return parts.stream().map(part -> part.changes).toList();
  }

  private boolean admits(Change change) {
    Change first = changes.getFirst();
    return first.present() == null
        && change.present() == null
        && first.address().kind() == change.address().kind()
        && !named.contains(change.address())
        && namedBy(change.wanted()).noneMatch(created::contains);
  }

  private void add(Change change) {
    changes.add(change);
    if (change.present() == null) {
      created.add(change.address());
      namedBy(change.wanted()).forEach(named::add);
    }
  }

  /** Returns the resources of its own kind that a definition needs. */
  private static Stream<Address> namedBy(Definition wanted) {
    Map<String, Object> settings = wanted.settings();
    Kind kind = wanted.address().kind();
    Stream<?> names =
        switch (kind) {
          case QUEUE -> Stream.of("deadLetterQueue", "expiryQueue").map(settings::get);
          case GROUP ->
              settings.get("start") instanceof Map<?, ?> start
                  ? Stream.ofNullable(start.get("group"))
                  : Stream.empty();
          default -> Stream.empty();
        };
    Section section = Section.of(wanted.address());
    return names.filter(String.class::isInstance).map(name -> section.address((String) name));
  }
}
