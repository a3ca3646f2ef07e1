package io.restante.ctl.definition;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.terminal.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes one change with the routes of the API. No request has {@code force}, and each fails if its
 * resource has changed since the plan.
 */
final class Requests {
  private Requests() {}

  static void make(Change change, Api api) {
    Address address = change.address();
    SeenResource seen =
        new SeenResource(change.present() == null ? null : change.present().state());
    if (address.kind() == Kind.PRINCIPAL) {
      principal(change, api);
    } else if (address.kind() == Kind.DOMAIN) {
      api.call(address.put(JsonObject.EMPTY));
    } else if (change.wanted() == null) {
      // The plan deletes only a group that has examined all events of its topic.
      api.call(
          seen.guard(address.delete())
              .query("through", address.kind() == Kind.GROUP ? seen.count("issued") : null));
    } else if (address.kind() == Kind.PUSH) {
      api.call(seen.guard(address.put(Pushes.body(change))));
    } else if (address.kind() == Kind.SCHEDULE) {
      long revision = change.present() == null ? 0 : change.present().count("revision");
      // The ETag replaces the revision, if the server has one.
      api.call(seen.guard(address.put(body(change)).ifRevision(revision)));
    } else if (Losses.endsLatestEvents(change)) {
      api.callAndWarn(
          seen.guard(address.put(body(change).with("maxLostEvents", seen.count("latestEvents")))));
    } else {
      api.callAndWarn(seen.guard(address.put(body(change))));
    }
  }

  /** Returns the fields that differ, and those that the route needs beside them. */
  static JsonObject body(Change change) {
    Map<String, Object> body = new HashMap<>(change.wanted().settings());
    Kind kind = change.address().kind();
    if (change.present() == null || kind == Kind.FORWARD) {
      return Json.object(body);
    }
    if (kind == Kind.MAILBOX_FORWARD) {
      // The route replaces all fields.
      change.present().settings().forEach(body::putIfAbsent);
      return Json.object(body);
    }
    Set<String> needed = new HashSet<>();
    if (change.touches("cron", "every", "at")) {
      needed.addAll(Set.of("from", "until"));
    }
    if (change.touches("retention")) {
      needed.add("defaultTtlSeconds");
    }
    if (change.touches(Difference.ITEM)) {
      needed.add("send");
    }
    body.keySet().removeIf(field -> !change.touches(field) && !needed.contains(field));
    Orphans.routesOf(change)
        .forEach(route -> body.putIfAbsent(route, change.present().settings().get(route)));
    if (kind == Kind.GROUP) {
      body.put("expectedGeneration", change.present().count("generation"));
    }
    return Json.object(body);
  }

  private static void principal(Change change, Api api) {
    JsonObject state = change.present() == null ? create(change, api) : change.present().state();
    String id = state.text("principalId");
    if (change.wanted() == null) {
      api.call(Request.delete("/principals/{}", id));
      return;
    }
    if (change.touches("grants")) {
      api.callAndWarn(
          Request.put("/principals/{}/grants", id)
              .body(JsonObject.of("grants", grants(change)))
              .ifRevision(state.number("policyEpoch")));
    }
    if (change.present() != null && change.touches("subject")) {
      Object subject = change.wanted().settings().get("subject");
      api.call(
          new SeenResource(state)
              .guard(
                  subject == null
                      ? Request.delete("/principals/{}/subject", id)
                      : Request.put("/principals/{}/subject", id)
                          .body(JsonObject.of("subject", subject))));
    }
  }

  private static JsonObject create(Change change, Api api) {
    Map<String, Object> settings = change.wanted().settings();
    return api.call(
        Request.post("/principals")
            .body(
                JsonObject.of("name", change.address().name())
                    .with("kind", settings.get("kind"))
                    .with("subject", settings.get("subject"))));
  }

  private static List<Object> grants(Change change) {
    List<Object> grants = new ArrayList<>();
    if (change.present() != null) {
      grants.addAll((List<?>) change.present().settings().get("grants"));
    }
    for (Difference difference : change.differences()) {
      if (difference.field().equals("grants") && difference.to() == null) {
        grants.remove(difference.from());
      } else if (difference.field().equals("grants")) {
        grants.add(difference.to());
      }
    }
    return grants;
  }
}
