package io.restante.ctl.definition;

import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Terminal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the definitions of a server, sorted by name and with all their settings. */
public final class Export {
  private final Map<Section, List<Present>> sections;

  private Export(Collection<Present> things) {
    sections =
        things.stream()
            .filter(thing -> !thing.isUnmanaged())
            .collect(Collectors.groupingBy(Export::section));
  }

  /**
   * Returns the document as plain values.
   *
   * @param domain null for all domains and the principals
   */
  public static Map<String, Object> document(Api api, Terminal terminal, String domain) {
    Export export = new Export(new Installation(api, terminal).whole(domain));
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("version", DefinitionReader.VERSION);
    document.put("domains", export.members(new Section(Kind.DOMAIN, List.of())));
    if (domain == null) {
      document.put("principals", export.members(Section.PRINCIPALS));
    }
    return document;
  }

  /** The forward of a queue is the only member of its own section. */
  private static Section section(Present thing) {
    Address address = thing.address();
    return address.kind() == Kind.FORWARD
        ? new Section(Kind.FORWARD, address.names())
        : Section.of(address);
  }

  private Map<String, Object> members(Section section) {
    Map<String, Object> members = new TreeMap<>();
    sections
        .getOrDefault(section, List.of())
        .forEach(thing -> members.put(thing.address().name(), fields(thing)));
    return members;
  }

  private Map<String, Object> fields(Present thing) {
    Map<String, Object> fields = new LinkedHashMap<>(thing.settings());
    List<String> names = thing.address().names();
    switch (thing.address().kind()) {
      case DOMAIN ->
          Section.OF_DOMAIN.forEach(
              kind -> fields.put(kind.plural(), members(new Section(kind, names))));
      case TOPIC -> fields.put("groups", members(new Section(Kind.GROUP, names)));
      case QUEUE ->
          members(new Section(Kind.FORWARD, names)).values().forEach(f -> fields.put("forward", f));
      default -> {}
    }
    return fields;
  }
}
