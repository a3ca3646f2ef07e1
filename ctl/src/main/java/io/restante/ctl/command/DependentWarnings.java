package io.restante.ctl.command;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Session;
import java.util.Locale;

/** Names the settings that fail after a deletion, and the grants that stay. */
final class DependentWarnings {
  private DependentWarnings() {}

  /**
   * Shows the warnings. The deletion may be done, so a failure of this request is only a note.
   *
   * @param gone the resource, or a principal by its id
   */
  static void show(Session session, Address gone) {
    Request request =
        gone.kind() == Kind.PRINCIPAL
            ? gone.get("/dependents")
            : Request.get("/domains/{}/dependents", gone.domain())
                .query("resource", gone.kind().plural() + "/" + gone.name());
    try {
      session.api().find(request).ifPresent(found -> show(session, found));
    } catch (RestanteClientException failure) {
      session.terminal().note("The dependent settings are unknown: " + failure.codeName() + ".");
    }
  }

  private static void show(Session session, JsonObject found) {
    for (JsonObject dependent : found.objects("dependents")) {
      String kind = dependent.text("kind").toLowerCase(Locale.ROOT).replace('_', ' ');
      session
          .terminal()
          .note("Warning: The " + kind + " of " + owner(dependent) + " fails without it.");
    }
    for (JsonObject grant : found.objects("grants")) {
      session
          .terminal()
          .note(
              "The grant %s of %s stays, and applies to a new resource with this name."
                  .formatted(grant.text("capability"), grant.text("name")));
    }
    if (!found.flag("complete")) {
      session.terminal().note("The search has reached its limit, so further settings may fail.");
    }
  }

  private static String owner(JsonObject dependent) {
    if (!dependent.has("domain")) {
      return "a resource that you may not see";
    }
    String domain = "the domain " + dependent.text("domain");
    return dependent.has("resource") ? dependent.text("resource") + " in " + domain : domain;
  }
}
