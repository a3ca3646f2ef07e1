package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Api;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.DependentWarnings;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "grant",
    description = "Add and remove grants of a principal. Its other grants stay.",
    subcommands = {GrantCommand.Add.class, GrantCommand.Remove.class},
    footer = {
      "  restantectl grant add shop queue:enqueue=queues/orders",
      "  restantectl list grants shop"
    })
public final class GrantCommand {
  /** Returns the grant for {@code CAPABILITY=RESOURCE}. */
  public static Map<String, String> parse(String text, String domain) {
    List<String> parts = List.of(text.split("=", 2));
    if (parts.size() < 2) {
      throw Failure.invalid("A grant needs a form such as queue:enqueue=queues/orders.");
    }
    return Map.of("domain", domain, "capability", parts.get(0), "resource", parts.get(1));
  }

  /** A change of grants. It is refused if another caller changes them at the same time. */
  abstract static class Change implements Action {
    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = "Its name or id.")
    String principal;

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "CAPABILITY=RESOURCE",
        description = "Grants in the domain.")
    List<String> given;

    @Option(names = "--all-domains", description = "The grants are for the domain *.")
    boolean everywhere;

    abstract void change(Set<Object> grants, Map<String, String> grant);

    boolean isConfirmed() {
      return false;
    }

    @Override
    public ExitCode run(Session session) {
      String domain = everywhere ? "*" : session.domain();
      List<Map<String, String>> named = given.stream().map(each -> parse(each, domain)).toList();
      Api api = session.api();
      String id = api.principalId(principal);
      JsonObject policy = api.call(Request.get("/principals/{}/grants", id));
      Set<Object> grants = new LinkedHashSet<>((List<?>) Json.read(policy.json("grants")));
      int before = grants.size();
      named.forEach(grant -> change(grants, grant));
      if (grants.size() < before
          && DependentWarnings.showForGrants(session, id)
          && session.terminal().hasPerson()
          && !isConfirmed()
          && !session.terminal().confirms("Continue?")) {
        throw Failure.invalid("Nothing was changed.");
      }
      if (grants.size() != before) {
        policy =
            api.callAndWarn(
                Request.put("/principals/{}/grants", id)
                    .body(Json.object(Map.of("grants", grants)))
                    .ifRevision(policy.number("policyEpoch")));
      }
      session.table("grants", "domain capability resource", policy.objects("grants"));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "add",
      description = "Add grants, unless the principal has them.",
      footer = {
        "  restantectl grant add shop queue:enqueue=queues/orders 'topic:read=topics/*'",
        "  restantectl grant add ann 'admin=*' --all-domains"
      })
  static final class Add extends Change {
    @Override
    void change(Set<Object> grants, Map<String, String> grant) {
      String resource = grant.get("resource");
      // The server stores such a grant, but no resource matches it.
      if (!resource.contains("/") && !resource.endsWith("*")) {
        throw Failure.invalid(
            "A resource begins with its kind, such as queues/%1$s or topics/%1$s."
                .formatted(resource));
      }
      grants.add(grant);
    }
  }

  @Command(
      name = "remove",
      description = "Remove grants. Each must be written as the principal has it.",
      footer = "  restantectl grant remove shop queue:enqueue=queues/orders")
  static final class Remove extends Change {
    @Option(
        names = "--yes",
        description = "Do not ask if settings run as the principal. Only a terminal is asked.")
    boolean yes;

    @Override
    boolean isConfirmed() {
      return yes;
    }

    @Override
    void change(Set<Object> grants, Map<String, String> grant) {
      if (!grants.remove(grant)) {
        throw new Failure(
            ExitCode.REFUSED,
            "%s has no grant %s=%s in the domain %s. Nothing was changed. See: restantectl list grants %1$s"
                .formatted(
                    principal,
                    grant.get("capability"),
                    grant.get("resource"),
                    grant.get("domain")));
      }
    }
  }
}
