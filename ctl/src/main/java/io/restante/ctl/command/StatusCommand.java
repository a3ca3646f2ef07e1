package io.restante.ctl.command;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Api;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "status",
    description = "Show the health of the server, and what needs attention in the domain.",
    footer = {"  restantectl status", "  restantectl status --domain shop --json"})
final class StatusCommand implements Action {
  @Option(
      names = "--require-running",
      description = "End with the exit code 1 if the installation is paused or restored.")
  boolean requireRunning;

  @Override
  public ExitCode run(Session session) {
    Api api = session.api();
    JsonObject status = JsonObject.of("url", api.endpoint().url()).with("health", health(api));
    boolean down = status.has("health") && "DOWN".equals(status.object("health").text("status"));
    // A node that is not ready may not be able to check a token.
    if (!down) {
      JsonObject caller = api.whoami();
      status =
          status
              .with("caller", caller)
              .with("domain", session.domain())
              .with(
                  "overview",
                  api.find(Request.get("/domains/{}/overview", session.domain())).orElse(null));
      if (Api.isAdministrator(caller)) {
        JsonObject nodes = api.call(Request.get("/admin/nodes"));
        status =
            status.with("nodes", nodes.objects("nodes")).with("upgrade", nodes.object("upgrade"));
      }
    }
    session.result(status, lines(status));
    if (down) {
      return ExitCode.FOUND;
    }
    String dispatch =
        Objects.requireNonNullElse(status.object("caller").text("dispatch"), "RUNNING");
    if (requireRunning && !dispatch.equals("RUNNING")) {
      session.terminal().note("The installation is " + dispatch + ".");
      return ExitCode.FOUND;
    }
    // A caller that names no domain may have its grants in another one than main.
    if (!status.has("overview") && session.namedDomain().isPresent()) {
      throw new Failure(
          ExitCode.REFUSED,
          "NOT_FOUND: The domain %s does not exist, or you have no grant in it."
              .formatted(session.domain()));
    }
    return ExitCode.OK;
  }

  /** Returns null if a proxy does not pass the route, which needs no token and is not public. */
  private static JsonObject health(Api api) {
    try {
      return api.call(Request.get("/../health/ready").accepting(503));
    } catch (RestanteClientException failure) {
      if (failure.codeName().startsWith("HTTP_4")) {
        return null;
      }
      throw failure;
    }
  }

  private static List<String> lines(JsonObject status) {
    JsonObject health = Objects.requireNonNullElse(status.object("health"), JsonObject.EMPTY);
    JsonObject caller = Objects.requireNonNullElse(status.object("caller"), JsonObject.EMPTY);
    List<String> lines =
        new ArrayList<>(
            Table.of(
                JsonObject.of("Server", status.text("url"))
                    .with("Health", health.text("status"))
                    .with("Version", (caller.has("version") ? caller : health).text("version"))
                    .with("Dispatch", caller.text("dispatch"))
                    .with("Principal", caller.text("name"))
                    .with("Domain", status.text("domain"))
                    .with("Commit", (caller.has("commit") ? caller : health).text("commit"))));
    add(
        lines,
        "CHECK=name status detail",
        health.objects("checks").stream().filter(c -> !"UP".equals(c.text("status"))).toList());
    add(lines, "NODE=name status version SEEN=seenAt commit", status.objects("nodes"));
    if (status.has("upgrade")) {
      lines.addAll(List.of("", wayBack(status.object("upgrade"))));
    }
    JsonObject overview = status.object("overview");
    if (overview != null) {
      add(
          lines,
          "MESSAGES=storedMessages LEASED=inFlightMessages DEAD=deadLetterMessages"
              + " ENVELOPES=pendingCount LAG=groupLag",
          List.of(withAllDeadLetters(overview.object("totals"))));
      add(lines, "ATTENTION=reason resource count code since", overview.objects("attention"));
      overview.objects("attention").stream()
          .flatMap(entry -> adviceFor(entry).stream())
          .forEach(advice -> lines.addAll(List.of("", advice)));
      add(lines, "FINDING=reason resource count code since", overview.objects("findings"));
      overview
          .objects("findings")
          .forEach(
              found ->
                  lines.addAll(List.of("", found.text("resource") + ": " + found.text("detail"))));
    } else if (status.has("caller")) {
      lines.addAll(List.of("", "The domain does not exist, or you have no grant in it."));
    }
    adviceForDispatch(caller.text("dispatch"))
        .ifPresent(advice -> lines.addAll(List.of("", advice)));
    return lines;
  }

  private static String wayBack(JsonObject upgrade) {
    if (!upgrade.has("earlierVersion")) {
      return "No earlier release can start on this database. Only a backup leads back to one.";
    }
    List<String> nodes = upgrade.texts("earlierNodes");
    return "The upgrade is not complete. You can go back to version %s until %s."
        .formatted(
            upgrade.text("earlierVersion"),
            nodes.isEmpty()
                ? upgrade.text("completesAt")
                : "an hour after the last heartbeat of " + String.join(", ", nodes));
  }

  private static JsonObject withAllDeadLetters(JsonObject totals) {
    if (!totals.has("groupDeadLetters")) {
      return totals;
    }
    long ofQueues = totals.has("deadLetterMessages") ? totals.number("deadLetterMessages") : 0;
    return totals.with("deadLetterMessages", ofQueues + totals.number("groupDeadLetters"));
  }

  private static Optional<String> adviceForDispatch(String state) {
    return switch (Objects.requireNonNullElse(state, "RUNNING")) {
      case "PAUSED" ->
          Optional.of(
              "The installation is paused, so queues and groups deliver nothing, and no webhook is"
                  + " called. An administrator resumes it with: restantectl resume installation");
      case "RESTORED" ->
          Optional.of(
              "The database was restored, so the installation has stopped. Before an"
                  + " administrator resumes it, see: restantectl restored --help");
      default -> Optional.empty();
    };
  }

  private static Optional<String> adviceFor(JsonObject entry) {
    if (entry.has("code") && entry.text("code").startsWith("maxPending")) {
      return Optional.of(limitOfMailbox(entry));
    }
    if (entry.text("reason").equals("FAILING") && entry.text("resource").equals("mailboxes/*")) {
      return Optional.of(
          "The webhook of the domain fails. See: restantectl webhook show --all-mailboxes");
    }
    if ("forward".equals(entry.text("sender")) && entry.text("resource").startsWith("mailboxes/")) {
      return Optional.of(
          "The forward of mailboxes/%1$s fails. See: restantectl show mailbox-forward %1$s"
              .formatted(entry.text("resource").replaceFirst("^mailboxes/", "")));
    }
    if (entry.text("reason").equals("PAUSED")) {
      String resource = entry.text("resource");
      return Optional.of(
          "%s is paused. Resume it with: restantectl resume queue %s"
              .formatted(resource, resource.replaceFirst("^queues/", "")));
    }
    return Optional.empty();
  }

  private static String limitOfMailbox(JsonObject entry) {
    String limit = entry.text("code");
    return "%s%s uses %d %% of %s. See: restantectl list senders %2$s"
        .formatted(
            limit.endsWith("PerSender") ? "A sender in " : "",
            entry.text("resource"),
            entry.number("count"),
            limit);
  }

  private static void add(List<String> lines, String columns, List<JsonObject> rows) {
    if (!rows.isEmpty()) {
      lines.add("");
      lines.addAll(Table.of(columns, rows));
    }
  }
}
