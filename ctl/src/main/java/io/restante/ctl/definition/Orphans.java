package io.restante.ctl.definition;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Terminal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings that have stopped, because their principal is disabled or erased. A plan writes them
 * again, so that they run as its caller.
 */
final class Orphans {
  static final Orphans NONE = new Orphans(Map.of());

  private static final String RUNS_AS = "runsAs";
  private static final List<String> ROUTES = List.of("deadLetterQueue", "expiryQueue");
  private static final List<Kind> SENDERS =
      List.of(Kind.FORWARD, Kind.MAILBOX_FORWARD, Kind.PUSH, Kind.SCHEDULE);

  private final Map<Address, List<Difference>> repairs;

  private Orphans(Map<Address, List<Difference>> repairs) {
    this.repairs = repairs;
  }

  /** Reads the domains in which a file defines a setting that runs as a principal. */
  static Orphans read(Definitions file, Api api, Terminal terminal) {
    Map<Address, List<Difference>> repairs = new HashMap<>();
    api.concurrently(
        file.all().stream()
            .filter(each -> SENDERS.contains(each.address().kind()) || !each.routes().isEmpty())
            .map(each -> each.address().domain())
            .distinct()
            .toList(),
        domain -> ofDomain(domain, api),
        (domain, found) -> {
          found.objects("dependents").forEach(each -> add(domain, each, repairs));
          if (found.has("complete") && !found.flag("complete")) {
            terminal.note(
                "The domain "
                    + domain
                    + " may have further settings whose principal is gone. Apply the file again.");
          }
        });
    return new Orphans(repairs);
  }

  /** Returns a difference for each setting of a definition that must be written again. */
  List<Difference> of(Address address) {
    return repairs.getOrDefault(address, List.of());
  }

  /** Returns the routes that a change writes again with their present targets. */
  static Stream<String> routesOf(Change change) {
    return ROUTES.stream().filter(route -> change.touches(route + '.' + RUNS_AS));
  }

  private static JsonObject ofDomain(String domain, Api api) {
    return api.find(Request.get("/domains/{}/dependents", domain).query("orphaned", true))
        .orElse(JsonObject.EMPTY);
  }

  private static void add(
      String domain, JsonObject orphan, Map<Address, List<Difference>> repairs) {
    // Such as queues/NAME, or topics/NAME/groups/NAME.
    List<String> path = List.of(orphan.text("resource").split("/", -1));
    boolean isGroup = path.size() > 2;
    List<String> names =
        isGroup ? List.of(domain, path.get(1), path.get(3)) : List.of(domain, path.get(1));
    Kind kind =
        switch (orphan.text("kind")) {
          case "FORWARD" -> path.getFirst().equals("queues") ? Kind.FORWARD : Kind.MAILBOX_FORWARD;
          case "PUSH" -> Kind.PUSH;
          case "SCHEDULE" -> Kind.SCHEDULE;
          default -> isGroup ? Kind.GROUP : Kind.QUEUE;
        };
    String field =
        switch (orphan.text("kind")) {
          case "DEAD_LETTER_ROUTE" -> "deadLetterQueue." + RUNS_AS;
          case "EXPIRY_ROUTE" -> "expiryQueue." + RUNS_AS;
          default -> RUNS_AS;
        };
    repairs
        .computeIfAbsent(new Address(kind, names), key -> new ArrayList<>())
        .add(new Difference(field, "a principal that is gone", "you"));
  }
}
