package io.restante.client.outbox;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import java.util.List;
import java.util.Map;

/** A queue, topic or mailbox, with a name such as {@code main/queues/orders}. */
record Target(String name) {
  private static final Map<String, String> BATCH_ROUTES =
      Map.of(
          "queues",
          "/domains/{}/messages",
          "topics",
          "/domains/{}/events",
          "mailboxes",
          "/domains/{}/envelopes");

  static Target of(String domain, String resource) {
    return new Target(domain + '/' + resource);
  }

  /** Returns a request that needs no key, because the server recognizes each repeated item. */
  Request batch(List<JsonObject> items) {
    String[] parts = name.split("/", 3);
    return Request.post(BATCH_ROUTES.get(parts[1]), parts[0])
        .withoutKey()
        .body(JsonObject.of("ordered", true).with("items", items));
  }
}
