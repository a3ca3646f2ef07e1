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
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Reads the definitions that a server has. It sees only what the grants of the caller show.
 *
 * <p>Lists show most definitions. The others need a request each, and these run concurrently.
 */
final class Installation {
  private static final Set<String> NO_ITEM = Set.of("FORBIDDEN", "NOT_FOUND", "STORAGE_DAMAGED");

  private final Api api;
  private final Terminal terminal;
  private final Omitted omitted;
  private final Map<Address, ExistingResource> things = new TreeMap<>();
  private final Set<Section> listed = new HashSet<>();

  /** The item of a schedule. If it has a fault, a file cannot have it. */
  private record Item(JsonObject content, String fault) {}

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
      addGrants(things.values().stream().filter(thing -> !thing.isUnmanaged()).toList());
    }
    return things.values();
  }

  /** Reads the sections of a file, and the things to which its definitions refer. */
  Snapshot around(Definitions file, boolean prune) {
    JsonObject caller = api.whoami();
    find(file.all().stream().map(Definition::address).filter(at -> at.kind() == Kind.DOMAIN));
    for (Section section : file.sections()) {
      if (section.kind() == Kind.PRINCIPAL
          || (Section.OF_DOMAIN.contains(section.kind()) && exists(section))) {
        list(section);
      }
    }
    find(file.all().stream().flatMap(definition -> unlisted(definition, file)));
    addGrants(existing(file.all().stream()));
    addItems(existing(file.all().stream().filter(Definition::hasItem)), (schedule, why) -> {});
    if (prune && things.keySet().stream().anyMatch(file::lacks)) {
      listSenders(caller);
    }
    return new Snapshot(things, caller.text("principalId"));
  }

  /** Returns the things that a definition needs, and that the lists of its file may lack. */
  private Stream<Address> unlisted(Definition definition, Definitions file) {
    Address address = definition.address();
    boolean mayBeUnlisted =
        (address.kind() != Kind.DOMAIN && !file.covers(address))
            || (address.kind() == Kind.PRINCIPAL && omitted.devices());
    return Stream.concat(
        mayBeUnlisted ? Stream.of(address) : Stream.empty(),
        Stream.concat(definition.targets().stream(), definition.routes().stream())
            .filter(target -> !file.has(target)));
  }

  private List<ExistingResource> existing(Stream<Definition> definitions) {
    return definitions.map(each -> things.get(each.address())).filter(Objects::nonNull).toList();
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
    List<Section> senders =
        Stream.of(Kind.SCHEDULE, Kind.FORWARD, Kind.MAILBOX_FORWARD)
            .flatMap(kind -> domains.stream().map(domain -> new Section(kind, List.of(domain))))
            .filter(listed::add)
            .toList();
    api.concurrently(senders, this::members, this::addAll);
  }

  private boolean exists(Section section) {
    return things.containsKey(new Address(Kind.DOMAIN, section.owner()));
  }

  private List<String> domainNames() {
    return api.domains().stream().map(domain -> domain.text("domain")).toList();
  }

  private void find(Stream<Address> addresses) {
    api.concurrently(
        addresses.filter(address -> !things.containsKey(address)).distinct().toList(),
        this::read,
        (address, state) -> state.ifPresent(found -> add(address, found)));
  }

  private Optional<JsonObject> read(Address address) {
    return switch (address.kind()) {
      // Only administrators may list the domains.
      case DOMAIN -> api.find(address.get("/queues").query("limit", 1));
      case PRINCIPAL -> api.findPrincipal(address.name());
      default -> api.find(address.get(""));
    };
  }

  private void list(Section section) {
    if (!listed.add(section)) {
      return;
    }
    Kind kind = section.kind();
    List<ExistingResource> found =
        addAll(section, kind == Kind.PRINCIPAL ? principals() : members(section));
    if (kind == Kind.TOPIC) {
      api.concurrently(
          found.stream()
              .filter(topic -> topic.count("groups") > 0)
              .map(topic -> new Section(Kind.GROUP, topic.address().names()))
              .toList(),
          this::members,
          this::addAll);
    }
    if (kind == Kind.QUEUE) {
      list(new Section(Kind.FORWARD, section.owner()));
    }
    if (kind == Kind.MAILBOX) {
      list(new Section(Kind.MAILBOX_FORWARD, section.owner()));
    }
    if (kind == Kind.QUEUE || kind == Kind.TOPIC) {
      listPushes(new Address(Kind.DOMAIN, section.owner()), kind);
    }
  }

  private List<ExistingResource> addAll(Section section, List<JsonObject> states) {
    return states.stream()
        .map(state -> add(section.address(state.text(section.kind().nameField())), state))
        .toList();
  }

  private List<JsonObject> members(Section section) {
    Kind kind = section.kind();
    Address owner = new Address(kind == Kind.GROUP ? Kind.TOPIC : Kind.DOMAIN, section.owner());
    return api.pages(() -> owner.get('/' + kind.plural()), kind.listField());
  }

  private List<JsonObject> principals() {
    if (!omitted.devices()) {
      return principals(null);
    }
    return Stream.of("APPLICATION", "OPERATOR").flatMap(kind -> principals(kind).stream()).toList();
  }

  private List<JsonObject> principals(String kind) {
    return api.pages(
        () -> Request.get("/principals").query("kind", kind).query("grants", true), "principals");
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
      find(
          things.keySet().stream()
              .filter(each -> each.kind() == source && each.domain().equals(domain.name()))
              .map(each -> new Address(Kind.PUSH, each.names())));
    }
  }

  /** Adds their items to schedules. Reports why it cannot, such as a missing grant. */
  void addItems(List<ExistingResource> schedules, BiConsumer<Address, String> leftOut) {
    api.concurrently(
        schedules,
        this::readItem,
        (schedule, item) -> {
          if (item.fault() == null) {
            add(schedule.address(), schedule.state().with(Items.FIELD, item.content()));
          } else {
            leftOut.accept(schedule.address(), item.fault());
          }
        });
  }

  private Item readItem(ExistingResource schedule) {
    try {
      JsonObject item = api.call(schedule.address().get("/item"));
      Optional<String> fault =
          Json.fault(item.toString()).map(why -> "YAML cannot have it, because " + why + ".");
      return new Item(item, fault.orElse(null));
    } catch (RequestRejectedException refused) {
      if (!NO_ITEM.contains(refused.codeName())) {
        throw refused;
      }
      return new Item(null, refused.detail());
    }
  }

  /** Reads the grants of those principals that their list has shown without them. */
  private void addGrants(List<ExistingResource> needed) {
    api.concurrently(
        needed.stream()
            .filter(thing -> thing.address().kind() == Kind.PRINCIPAL)
            .filter(principal -> !principal.state().has("grants"))
            .toList(),
        principal ->
            api.find(Request.get("/principals/{}/grants", principal.state().text("principalId"))),
        (principal, policy) ->
            policy.ifPresentOrElse(
                found ->
                    add(
                        principal.address(),
                        principal
                            .state()
                            .withJson("grants", found.json("grants"))
                            .with("policyEpoch", found.number("policyEpoch"))),
                // It was erased after the list was read.
                () -> things.remove(principal.address())));
  }

  private ExistingResource add(Address address, JsonObject state) {
    ExistingResource thing = ExistingResource.of(address, state);
    things.put(address, thing);
    terminal.progress("Read " + things.size() + " definitions, last " + address + ".");
    return thing;
  }
}
