package io.restante.ctl.definition;

import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.Omitted;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides on the things that stand in the sections of a file, but not in the file. */
final class Pruning {
  /**
   * Restante creates this principal at its first use, so an older file lacks it. Without it, beans
   * would stop for good, and their delayed events could not be published.
   */
  private static final Address APPLICATIONS = Address.of(Kind.PRINCIPAL, "applications");

  private final Definitions file;
  private final Snapshot server;
  private final Omitted kept;
  private final Map<Address, String> obstacles = new HashMap<>();

  Pruning(Definitions file, Snapshot server, Omitted kept) {
    this.kept = kept;
    this.file = file;
    this.server = server;
  }

  /** Returns the things that the file lacks, in the order in which they can be deleted. */
  List<ExistingResource> extras() {
    return server.things().values().stream()
        .filter(thing -> !thing.isUnmanaged() && !server.isCaller(thing))
        .filter(thing -> !thing.address().equals(APPLICATIONS))
        .filter(thing -> !kept.has(thing.address(), thing.state()))
        .filter(thing -> file.lacks(thing.address()))
        .sorted(Comparator.comparing(ExistingResource::address).reversed())
        .toList();
  }

  /** Returns the pushes that stay because the file says nothing of the pushes of their sources. */
  List<Address> keptPushes() {
    return server.things().keySet().stream()
        .filter(push -> push.kind() == Kind.PUSH && file.has(push.parent()))
        .filter(push -> !file.has(push) && !file.covers(push))
        .toList();
  }

  List<Change> deletions() {
    List<ExistingResource> extras = extras();
    extras.forEach(thing -> keep(thing.address(), ChangePreconditions.content(thing)));
    Set<Address> gone = extras.stream().map(ExistingResource::address).collect(Collectors.toSet());
    Map<String, Address> principals =
        extras.stream()
            .filter(thing -> thing.address().kind() == Kind.PRINCIPAL)
            .collect(
                Collectors.toMap(p -> p.state().text("principalId"), ExistingResource::address));
    // A thing that stays keeps others, and these may keep further ones.
    int known;
    do {
      known = obstacles.size();
      for (ExistingResource thing : server.things().values()) {
        keepForThing(thing, gone, principals);
      }
    } while (obstacles.size() > known);
    return extras.stream().map(t -> Change.deletion(t, obstacles.get(t.address()))).toList();
  }

  private void keepForThing(
      ExistingResource thing, Set<Address> gone, Map<String, Address> principals) {
    Address address = thing.address();
    boolean isPart =
        address.kind().isForward() || List.of(Kind.PUSH, Kind.GROUP).contains(address.kind());
    if (isPart && gone.contains(address.parent()) && obstacles.containsKey(address.parent())) {
      keep(address, "It stays with " + address.parent() + ".");
    }
    if (thing.isUnmanaged() || (gone.contains(address) && !obstacles.containsKey(address))) {
      return;
    }
    if (address.kind() == Kind.GROUP) {
      keep(address.parent(), "It has " + address + ", which stays.");
    }
    List<Address> targets =
        file.find(address)
            .map(Definition::targets)
            .filter(t -> !t.isEmpty())
            .orElse(thing.targets());
    targets.forEach(target -> keep(target, "It is the target of " + address + "."));
    Address runsAs = principals.get(thing.state().text("runsAs"));
    if (runsAs != null) {
      keep(runsAs, address + " runs as this principal.");
    }
  }

  private void keep(Address address, String why) {
    if (why != null) {
      obstacles.putIfAbsent(address, why);
    }
  }
}
