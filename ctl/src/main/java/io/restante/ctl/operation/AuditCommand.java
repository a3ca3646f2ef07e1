package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Api;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "audit",
    description = "List who has changed what, and who was refused, in all domains or in --domain.",
    footer = {
      "  restantectl audit --since 10m",
      "  restantectl audit --resource queues/orders --action 'queue.*'",
      "  restantectl audit --principal shop --outcome FORBIDDEN --json"
    })
public final class AuditCommand implements Action {
  private static final String PRINCIPALS = "principals/";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "From this time, or a length such as 10m ago.")
  String since;

  @Option(names = "--before", paramLabel = "TIME", description = "Before this time.")
  String before;

  @Option(names = "--principal", paramLabel = "NAME", description = "Its name or id.")
  String principal;

  @Option(
      names = "--action",
      paramLabel = "ACTION",
      description = "An action, or its beginning and *.")
  String action;

  @Option(
      names = "--resource",
      paramLabel = "PATH",
      description = "A queue, or a path such as topics/prices or principals/shop.")
  String resource;

  @Option(
      names = "--message",
      paramLabel = "ID",
      description = "With --resource: one of its messages.")
  String message;

  @Option(names = "--outcome", paramLabel = "OUTCOME", description = "Such as DONE or FORBIDDEN.")
  String outcome;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "The most records, newest first. Default: 50.")
  int limit = 50;

  @Override
  public ExitCode run(Session session) {
    Session.requireRange("--limit", limit, 1, Integer.MAX_VALUE);
    Instant from = TimeArguments.past("--since", since);
    Instant to = TimeArguments.past("--before", before);
    Api api = session.api();
    String principalId = principal == null ? null : api.principalId(principal);
    String path = resource == null ? null : path(api);
    List<JsonObject> records =
        api.pages(
            () ->
                Request.get("/admin/audit")
                    .query("from", from)
                    .query("to", to)
                    .query("principal", principalId)
                    .query("action", action)
                    .query("domain", session.chosenDomain().orElse(null))
                    .query("resource", path)
                    .query("messageId", message)
                    .query("outcome", outcome == null ? null : outcome.toUpperCase(Locale.ROOT)),
            "records",
            limit);
    session.table(
        "records",
        "at principal action domain resource outcome detail changes",
        session.json() ? records : withNames(records, api));
    if (session.chosenDomain().isEmpty()) {
      session
          .namedDomain()
          .ifPresent(
              domain ->
                  session
                      .terminal()
                      .note(
                          "These are the records of all domains. For one, add: --domain "
                              + domain));
    }
    return ExitCode.OK;
  }

  private String path(Api api) {
    if (resource.startsWith(PRINCIPALS)) {
      return PRINCIPALS + api.principalId(resource.substring(PRINCIPALS.length()));
    }
    return resource.contains("/") ? resource : "queues/" + resource;
  }

  /** Names the principals that have acted, and those that were changed. */
  private static List<JsonObject> withNames(List<JsonObject> records, Api api) {
    Map<String, String> names = new HashMap<>();
    UnaryOperator<String> nameOf = id -> names.computeIfAbsent(id, unknown -> name(id, api));
    return records.stream()
        .map(
            each -> {
              String id = each.text("principalId");
              String path = each.text("resource");
              JsonObject named =
                  each.with("principal", id == null ? null : nameOf.apply(id))
                      .with(
                          "changes",
                          each.has("changes") ? String.join("; ", each.texts("changes")) : null);
              return path != null && path.matches(PRINCIPALS + "[^/]+")
                  ? named.with(
                      "resource", PRINCIPALS + nameOf.apply(path.substring(PRINCIPALS.length())))
                  : named;
            })
        .toList();
  }

  private static String name(String id, Api api) {
    return api.find(Request.get("/principals/{}", id)).map(found -> found.text("name")).orElse(id);
  }
}
