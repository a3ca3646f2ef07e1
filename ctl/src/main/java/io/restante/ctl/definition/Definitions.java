package io.restante.ctl.definition;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The content of a file. */
public final class Definitions {
  private final String source;
  private final Map<Address, Definition> all;
  private final Set<Section> sections;

  /**
   * @param source the name of the file, or null for definitions from the command line
   */
  Definitions(String source, Map<Address, Definition> all, Set<Section> sections) {
    this.source = source;
    this.all = new TreeMap<>(all);
    this.sections = sections;
  }

  /** Returns the part for one domain, which has no principals. */
  public Definitions only(String domain) {
    if (!has(Address.of(Kind.DOMAIN, domain))) {
      throw Failure.invalid(source + " does not have the domain " + domain + ".");
    }
    Map<Address, Definition> kept = new TreeMap<>(all);
    kept.keySet().removeIf(at -> at.kind() == Kind.PRINCIPAL || !at.domain().equals(domain));
    Set<Section> ofDomain = new LinkedHashSet<>(sections);
    ofDomain.removeIf(section -> section.owner().indexOf(domain) != 0);
    return new Definitions(source, kept, ofDomain);
  }

  /** Returns the settings of one definition as the body of a request. */
  public JsonObject settingsOf(Address address) {
    return Json.object(all.get(address).settings());
  }

  String source() {
    return source;
  }

  /** Returns the definitions in the order in which they can be created. */
  Collection<Definition> all() {
    return all.values();
  }

  boolean has(Address address) {
    return all.containsKey(address);
  }

  Optional<Definition> find(Address address) {
    return Optional.ofNullable(all.get(address));
  }

  Set<Section> sections() {
    return sections;
  }

  /** Returns true if the file has the section of this thing, but not the thing. */
  boolean lacks(Address address) {
    return covers(address) && !has(address);
  }

  /** Returns true if the file has the section in which this thing would stand. */
  boolean covers(Address address) {
    if (address.kind() == Kind.PUSH) {
      return has(address.parent())
          ? sections.contains(new Section(Kind.PUSH, address.names()))
          : covers(address.parent());
    }
    boolean goesWithParent =
        address.kind().isForward() || (address.kind() == Kind.GROUP && !has(address.parent()));
    return sections.contains(Section.of(goesWithParent ? address.parent() : address));
  }
}
