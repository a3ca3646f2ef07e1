package io.restante.ctl.definition;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.Omitted;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Terminal;
import io.restante.error.ErrorCode;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the definitions that a server has. It sees only what the grants of the caller show. */
final class Installation {
  private static final Set<String> NO_ITEM = Set.of("FORBIDDEN", "NOT_FOUND", "STORAGE_DAMAGED");

  private final Api api;
  private final Terminal terminal;
  private final Omitted omitted;
  private final Map<Address, ExistingResource> things = new TreeMap<>();
  private final Set<Section> listed = new HashSet<>();

  /**
   * @param omitted the kinds that the caller does not need. The result may still have some of them
   */
  Installation(Api api, Terminal terminal, Omitted omitted) {
    this.omitted = omitted;
    this.api = api;
    this.terminal = terminal;
  }

  /** Reads one domain, or with null all domains and the principals. */
  Collection<ExistingResource> whole(String only) {
    for (String domain : only == null ? domainNames() : List.of(only)) {
      add(Address.of(Kind.DOMAIN, domain), JsonObject.EMPTY);
      Section.OF_DOMAIN.stream()
          .filter(kind -> kind != Kind.MAILBOX || !omitted.kinds().contains(kind))
          .forEach(kind -> list(new Section(kind, List.of(domain))));
    }
    if (only == null && !omitted.kinds().contains(Kind.PRINCIPAL)) {
      list(Section.PRINCIPALS);
      List.copyOf(things.values()).stream().filter(t -> !t.isUnmanaged()).forEach(this::addGrants);
    }
    return things.values();
  }

  /** Reads the sections of a file, and the things to which its definitions refer. */
  Snapshot around(Definitions file, boolean prune) {
    JsonObject caller = api.whoami();
    for (Definition definition : file.all()) {
      if (definition.address().kind() == Kind.DOMAIN) {
        find(definition.address());
      }
    }
    for (Section section : file.sections()) {
      if (section.kind() == Kind.PRINCIPAL
          || (Section.OF_DOMAIN.contains(section.kind()) && exists(section))) {
        list(section);
      }
    }
    for (Definition definition : file.all()) {
      Kind kind = definition.address().kind();
      if ((kind != Kind.DOMAIN && !file.covers(definition.address()))
          || (kind == Kind.PRINCIPAL && omitted.devices())) {
        find(definition.address());
      }
      definition.targets().stream().filter(target -> !file.has(target)).forEach(this::find);
      Optional.ofNullable(things.get(definition.address())).ifPresent(this::addGrants);
      if (definition.hasItem()) {
        Optional.ofNullable(things.get(definition.address())).ifPresent(this::addItem);
      }
    }
    if (prune) {
      listSenders(caller);
    }
    return new Snapshot(things, caller.text("principalId"));
  }

  /** A schedule or forward of any domain may need a thing that the file lacks. */
  private void listSenders(JsonObject caller) {
    List<String> domains =
        Api.isAdministrator(caller)
            ? domainNames()
            : things.keySet().stream()
                .filter(a -> a.kind() == Kind.DOMAIN)
                .map(Address::name)
                .toList();
    for (String domain : domains) {
      list(new Section(Kind.SCHEDULE, List.of(domain)));
      list(new Section(Kind.FORWARD, List.of(domain)));
      list(new Section(Kind.MAILBOX_FORWARD, List.of(domain)));
    }
  }

  private boolean exists(Section section) {
    return things.containsKey(new Address(Kind.DOMAIN, section.owner()));
  }

  private List<String> domainNames() {
    return api.domains().stream().map(domain -> domain.text("domain")).toList();
  }

  private void find(Address address) {
    if (things.containsKey(address)) {
      return;
    }
    Optional<JsonObject> state =
        switch (address.kind()) {
          // Only administrators may list the domains.
          case DOMAIN -> api.find(address.get("/queues").query("limit", 1));
          case PRINCIPAL -> api.findPrincipal(address.name());
          default -> api.find(address.get(""));
        };
    state.ifPresent(found -> add(address, found));
  }

  private void list(Section section) {
    if (!listed.add(section)) {
      return;
    }
    Kind kind = section.kind();
    Address owner = new Address(kind == Kind.GROUP ? Kind.TOPIC : Kind.DOMAIN, section.owner());
    List<JsonObject> states = kind == Kind.PRINCIPAL ? principals() : members(owner, kind);
    for (JsonObject state : states) {
      ExistingResource thing = add(section.address(state.text(kind.nameField())), state);
      if (kind == Kind.TOPIC && thing.count("groups") > 0) {
        list(new Section(Kind.GROUP, thing.address().names()));
      }
    }
    if (kind == Kind.QUEUE) {
      list(new Section(Kind.FORWARD, section.owner()));
    }
    if (kind == Kind.MAILBOX) {
      list(new Section(Kind.MAILBOX_FORWARD, section.owner()));
    }
    if (kind == Kind.QUEUE || kind == Kind.TOPIC) {
      listPushes(owner, kind);
    }
  }

  private List<JsonObject> members(Address owner, Kind kind) {
    try {
      return api.pages(() -> owner.get('/' + kind.plural()), kind.listField());
    } catch (RequestRejectedException refused) {
      // Releases up to 7 have no forwards of mailboxes.
      if (kind == Kind.MAILBOX_FORWARD && refused.code() == ErrorCode.NOT_FOUND) {
        return List.of();
      }
      throw refused;
    }
  }

  private List<JsonObject> principals() {
    if (!omitted.devices()) {
      return principals(null);
    }
    try {
      return Stream.of("APPLICATION", "OPERATOR")
          .flatMap(kind -> principals(kind).stream())
          .toList();
    } catch (RequestRejectedException refused) {
      if (refused.code() != ErrorCode.VALIDATION_FAILED) {
        throw refused;
      }
      // Releases up to 5 cannot select a kind.
      return principals(null).stream().filter(each -> !each.text("kind").equals("DEVICE")).toList();
    }
  }

  private List<JsonObject> principals(String kind) {
    return api.pages(() -> Request.get("/principals").query("kind", kind), "principals");
  }

  /** The list has no pages. If it is cut off, this asks each source. */
  private void listPushes(Address domain, Kind of) {
    JsonObject list =
        api.find(domain.get("/pushes").query("prefix", of.plural() + '/')).orElse(JsonObject.EMPTY);
    List<JsonObject> pushes = list.objects("pushes");
    pushes.forEach(
        push -> add(Address.named(Kind.PUSH, domain.name(), push.text("resource")), push));
    if (list.has("total") && list.number("total") > pushes.size()) {
      Kind source = of == Kind.QUEUE ? Kind.QUEUE : Kind.GROUP;
      List.copyOf(things.keySet()).stream()
          .filter(each -> each.kind() == source && each.domain().equals(domain.name()))
          .forEach(each -> find(new Address(Kind.PUSH, each.names())));
    }
  }

  /** Adds the item to a schedule. Returns why it cannot, such as a missing grant. */
  Optional<String> addItem(ExistingResource schedule) {
    try {
      JsonObject item = api.call(schedule.address().get("/item"));
      Optional<String> fault =
          Json.fault(item.toString()).map(why -> "YAML cannot have it, because " + why + ".");
      if (fault.isEmpty()) {
        add(schedule.address(), schedule.state().with(Items.FIELD, item));
      }
      return fault;
    } catch (RequestRejectedException refused) {
      if (!NO_ITEM.contains(refused.codeName())) {
        throw refused;
      }
      return Optional.of(refused.detail());
    }
  }

  private void addGrants(ExistingResource thing) {
    if (thing.address().kind() == Kind.PRINCIPAL) {
      JsonObject state = thing.state();
      JsonObject grants =
          api.find(Request.get("/principals/{}/grants", state.text("principalId"))).orElse(null);
      if (grants == null) {
        // It was erased after the list was read.
        things.remove(thing.address());
        return;
      }
      add(
          thing.address(),
          state
              .withJson("grants", grants.json("grants"))
              .with("policyEpoch", grants.number("policyEpoch")));
    }
  }

  private ExistingResource add(Address address, JsonObject state) {
    ExistingResource thing = ExistingResource.of(address, state);
    things.put(address, thing);
    terminal.progress("Read " + things.size() + " definitions, last " + address + ".");
    return thing;
  }
}
