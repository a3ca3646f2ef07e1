package io.restante.client.http;

import static java.util.Map.entry;

import io.restante.client.json.JsonObject;
import java.util.Map;

/**
 * A field of each successful answer, for the routes that move messages or write records. A proxy
 * may answer 200 with JSON of its own, and its caller must not take a message for stored or
 * settled.
 */
final class ExpectedFields {
  private static final Map<String, String> BY_ROUTE =
      Map.ofEntries(
          entry("POST /domains/{}/messages", "items"),
          entry("POST /domains/{}/events", "items"),
          entry("POST /domains/{}/envelopes", "items"),
          entry("POST /domains/{}/commands", "alreadyProcessed"),
          entry("PUT /domains/{}/collections/{}/records/{}", "revision"),
          entry("POST /domains/{}/queues/{}/messages", "messageId"),
          entry("POST /domains/{}/queues/{}/receive", "deliveries"),
          entry("POST /domains/{}/topics/{}/events", "position"),
          entry("GET /domains/{}/topics/{}/events", "events"),
          entry("POST /domains/{}/topics/{}/groups/{}/receive", "deliveries"),
          entry("POST /domains/{}/mailboxes/{}/envelopes", "messageId"),
          entry("GET /domains/{}/mailboxes/{}/envelopes", "envelopes"),
          entry("POST /domains/{}/mailboxes/{}/acknowledgements", "items"),
          entry("POST /domains/{}/mailboxes/{}/silent-acknowledgements", "items"),
          entry("POST /domains/{}/mailboxes/{}/discards", "status"),
          entry("POST /domains/{}/mailboxes/{}/drain", "envelopes"));

  private ExpectedFields() {}

  static boolean areIn(JsonObject answer, String route) {
    if (route.startsWith("POST") && route.contains("/deliveries/")) {
      // A group can also settle a whole page.
      return answer.has("items") || answer.has("settled");
    }
    String field = BY_ROUTE.get(route);
    return field == null || answer.has(field);
  }
}
