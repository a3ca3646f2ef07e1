package io.restante.ctl.definition;

import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.Omitted;
import io.restante.ctl.terminal.Terminal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the definitions of a server, sorted by name and with all their settings. */
public final class Export {
  /** Most resources have these settings off, so an export has them only if they are on. */
  private static final Map<String, String> OFF =
      Map.of(
          "maxPendingCountPerSender",
          "0",
          "maxPendingBytesPerSender",
          "0",
          "defaultTtlSeconds",
          "0",
          "onExpiry",
          "DELETE",
          "deadLetterQueue",
          "",
          "expiryQueue",
          "",
          "maxReplaceDelaySeconds",
          "0",
          "maxMoves",
          "0",
          "lastValue",
          "false",
          "messageGroups",
          "false");

  private final Map<Section, List<ExistingResource>> sections;

  private final Omitted omitted;
  private final Set<String> variables = new TreeSet<>();

  private Export(Collection<ExistingResource> things, Omitted omitted) {
    this.omitted = omitted;
    sections =
        things.stream()
            .filter(thing -> !thing.isUnmanaged() && !omitted.has(thing.address(), thing.state()))
            .collect(Collectors.groupingBy(Export::section));
  }

  /** The parts that an export may lack: the items of schedules, and whole kinds. */
  public record Parts(boolean items, Omitted omitted) {}

  /**
   * Returns the document as plain values.
   *
   * @param domain null for all domains and the principals
   */
  public static Map<String, Object> document(
      Api api, Terminal terminal, String domain, Parts parts) {
    Installation server = new Installation(api, terminal, parts.omitted());
    Collection<ExistingResource> things = server.whole(domain);
    if (parts.items() && !parts.omitted().kinds().contains(Kind.SCHEDULE)) {
      server.addItems(
          things.stream()
              .filter(thing -> thing.address().kind() == Kind.SCHEDULE && !thing.isUnmanaged())
              .toList(),
          (schedule, why) ->
              terminal.note("The item of %s is left out. %s".formatted(schedule, why)));
    }
    Export export = new Export(things, parts.omitted());
    boolean seesPushes = domain == null || Visibility.showsPushes(api, domain);
    if (!seesPushes) {
      terminal.note("Pushes may be left out, because you lack queue:manage on queues/*.");
    }
    boolean hasPushes = things.stream().anyMatch(thing -> thing.address().kind() == Kind.PUSH);
    Map<String, Object> document = new LinkedHashMap<>();
    document.put(
        "version",
        seesPushes && hasPushes ? DefinitionReader.WITH_PUSHES : DefinitionReader.VERSION);
    document.put("domains", export.members(new Section(Kind.DOMAIN, List.of())));
    if (domain == null && !parts.omitted().kinds().contains(Kind.PRINCIPAL)) {
      document.put("principals", export.members(Section.PRINCIPALS));
    }
    if (!export.variables.isEmpty()) {
      terminal.note(
          "To create its pushes, apply needs these variables: "
              + String.join(", ", export.variables));
    }
    if (things.stream().anyMatch(ExistingResource::isEnrolled)) {
      terminal.note("Enrolled devices and their mailboxes are left out. A prune keeps them.");
    }
    if (parts.omitted().devices() && document.containsKey("principals")) {
      terminal.note("The file has no devices. With apply --prune, add: --keep devices");
    }
    return document;
  }

  private static Section section(ExistingResource thing) {
    Address address = thing.address();
    return address.kind().isForward() || address.kind() == Kind.PUSH
        ? new Section(address.kind(), address.names())
        : Section.of(address);
  }

  private Map<String, Object> members(Section section) {
    Map<String, Object> members = new TreeMap<>();
    sections
        .getOrDefault(section, List.of())
        .forEach(thing -> members.put(thing.address().name(), fields(thing)));
    return members;
  }

  private Map<String, Object> fields(ExistingResource thing) {
    Map<String, Object> fields = new LinkedHashMap<>(thing.settings());
    List<String> names = thing.address().names();
    fields
        .entrySet()
        .removeIf(field -> field.getValue().toString().equals(OFF.get(field.getKey())));
    switch (thing.address().kind()) {
      case DOMAIN ->
          Section.OF_DOMAIN.forEach(
              kind -> fields.put(kind.plural(), members(new Section(kind, names))));
      case TOPIC -> fields.put("groups", members(new Section(Kind.GROUP, names)));
      case QUEUE, GROUP ->
          Stream.of(Kind.FORWARD, Kind.PUSH)
              .forEach(
                  kind ->
                      members(new Section(kind, names))
                          .values()
                          .forEach(sender -> fields.put(kind.word(), sender)));
      case MAILBOX ->
          members(new Section(Kind.MAILBOX_FORWARD, names))
              .values()
              .forEach(forward -> fields.put("forward", forward));
      case PUSH -> fields.putAll(Pushes.exported(thing, variables));
      case SCHEDULE -> Items.of(thing).ifPresent(item -> fields.put("send", item));
      default -> {}
    }
    // An empty section would let a prune delete all of its kind.
    omitted.kinds().forEach(kind -> fields.remove(kind.plural()));
    return fields;
  }
}
