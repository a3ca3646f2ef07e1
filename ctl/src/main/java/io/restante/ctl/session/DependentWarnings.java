package io.restante.ctl.session;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import java.util.Locale;
import java.util.Optional;

/** Names the settings that fail after a deletion, and the grants that stay. */
public final class DependentWarnings {
  private DependentWarnings() {}

  /**
   * Shows the warnings. The deletion may be done, so a failure of this request is only a note.
   *
   * @param gone the resource, or a principal by its id
   */
  public static void show(Session session, Address gone) {
    Request request =
        gone.kind() == Kind.PRINCIPAL
            ? gone.get("/dependents")
            : Request.get("/domains/{}/dependents", gone.domain())
                .query("resource", gone.kind().plural() + "/" + gone.name());
    show(session, request, "fails without it");
  }

  /**
   * Names the settings that run as a principal which loses grants. Returns true if there are any.
   */
  public static boolean showForGrants(Session session, String principalId) {
    return show(
        session,
        Request.get("/principals/{}/dependents", principalId),
        "runs as this principal, and fails if it needs a grant that is removed");
  }

  private static boolean show(Session session, Request request, String effect) {
    try {
      Optional<JsonObject> found = session.api().find(request);
      found.ifPresent(answer -> show(session, answer, effect));
      return found.filter(answer -> !answer.objects("dependents").isEmpty()).isPresent();
    } catch (RestanteClientException failure) {
      session.terminal().note("The dependent settings are unknown: " + failure.codeName() + ".");
      return false;
    }
  }

  private static void show(Session session, JsonObject found, String effect) {
    for (JsonObject dependent : found.objects("dependents")) {
      String kind = dependent.text("kind").toLowerCase(Locale.ROOT).replace('_', ' ');
      session
          .terminal()
          .note("Warning: The " + kind + " of " + owner(dependent) + " " + effect + ".");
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
