package io.restante.ctl.api;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Shows senders by name. Only an administrator may read these names. */
public final class SenderNames {
  /** Each name costs a request, and each device of a fleet can be a sender. */
  private static final int MOST_NAMES = 100;

  private SenderNames() {}

  /** Returns the envelopes with the field {@code senderName}, where the name is known. */
  public static List<JsonObject> add(Api api, List<JsonObject> envelopes) {
    return add(api, envelopes, "sender");
  }

  /** Returns the items with the name of the principal in a field, as that field + {@code Name}. */
  public static List<JsonObject> add(Api api, List<JsonObject> items, String field) {
    if (items.stream().noneMatch(item -> item.has(field)) || !Api.isAdministrator(api.whoami())) {
      return items;
    }
    Map<String, String> names = new HashMap<>();
    items.stream()
        .map(item -> item.text(field))
        // The sender of an acknowledgement envelope is no principal, and its id has no hyphen.
        .filter(id -> id != null && id.contains("-"))
        .distinct()
        .limit(MOST_NAMES)
        .forEach(
            id ->
                api.find(Request.get("/principals/{}", id))
                    .ifPresent(principal -> names.put(id, principal.text("name"))));
    return items.stream()
        .map(item -> item.with(field + "Name", names.get(item.text(field))))
        .toList();
  }
}
