package io.restante.test.protection;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;

/**
 * A queue, a topic with a group, and a collection, whose content has a marker in protected parts.
 * The content was stored before the protection.
 */
final class Vault {
  static final String MARKER = "MARKER-4711";
  static final Map<String, ?> PARTS =
      Map.of(
          "fields",
          List.of("/card", "/a~1b/c~0d", "/items/*/*/price"),
          "headers",
          List.of("secret"));
  static final Map<String, ?> PROTECTED = Map.of("protected", PARTS);

  /** The payload has an escaped name, and arrays in arrays. */
  static final String PAYLOAD =
      """
      {"c\\u0061rd":"M","a/b":{"c~d":"M"},"items":[[{"price":["M"],"item":"lamp"}]],"total":1.10}\
      """
          .replace("M", MARKER);

  static final String REDACTED = "{\"a/b\":{},\"items\":[[{\"item\":\"lamp\"}]],\"total\":1.10}";
  static final String CONTENT =
      "\"payload\":%s,\"headers\":{\"secret\":\"%s\",\"kind\":\"order\"}"
          .formatted(PAYLOAD, MARKER);

  final TestDomain domain = TestDomain.newDomain();
  final RestQueue queue = RestQueue.in(domain, Map.of());
  final RestTopic topic = RestTopic.in(domain, Map.of("latestPerKey", true));
  final RestCollection collection = RestCollection.in(domain, Map.of());
  final RestGroup group;

  /** The administrator, who lacks both capabilities. */
  final RestClient admin = domain.admin();

  final TestPrincipal trusted = domain.principalWith("admin", "protected:read", "protected:write");

  Vault() {
    send(admin, "m1").expect(201);
    publish(admin, "removed").expect(201);
    topic.purge(1).expect(200);
    group = RestGroup.of(topic, Map.of("start", "BEGINNING"));
    publish(admin, "e2").expect(201);
    write(admin).expect(201);
    queue.put(PROTECTED).expect(200);
    topic.put(PROTECTED).expect(200);
    collection.put(Map.of("protected", Map.of("fields", PARTS.get("fields")))).expect(200);
  }

  Reply send(RestClient caller, String id) {
    return caller.post(
        queue.path() + "/messages", "{\"messageId\":\"%s\",%s}".formatted(id, CONTENT));
  }

  Reply publish(RestClient caller, String id) {
    return caller.post(
        topic.path() + "/events",
        "{\"eventId\":\"%s\",\"type\":\"t\",\"key\":\"k\",%s}".formatted(id, CONTENT));
  }

  Reply write(RestClient caller) {
    return caller.put(collection.path("r1"), "{\"value\":" + PAYLOAD + "}");
  }

  String path(String rest) {
    return "/domains/" + domain.domain() + rest;
  }
}
