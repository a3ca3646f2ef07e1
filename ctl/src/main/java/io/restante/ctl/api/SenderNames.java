package io.restante.ctl.api;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Shows the senders of envelopes by name. Only an administrator may read these names. */
public final class SenderNames {
  /** Each name costs a request, and each device of a fleet can be a sender. */
  private static final int MOST_NAMES = 100;

  private SenderNames() {}

  /** Returns the envelopes with the field {@code senderName}, where the name is known. */
  public static List<JsonObject> add(Api api, List<JsonObject> envelopes) {
    if (envelopes.isEmpty() || !Api.isAdministrator(api.whoami())) {
      return envelopes;
    }
    Map<String, String> names = new HashMap<>();
    envelopes.stream()
        .map(envelope -> envelope.text("sender"))
        // The sender of an acknowledgement envelope is no principal, and its id has no hyphen.
        .filter(id -> id.contains("-"))
        .distinct()
        .limit(MOST_NAMES)
        .forEach(
            id ->
                api.find(Request.get("/principals/{}", id))
                    .ifPresent(principal -> names.put(id, principal.text("name"))));
    return envelopes.stream()
        .map(envelope -> envelope.with("senderName", names.get(envelope.text("sender"))))
        .toList();
  }
}
