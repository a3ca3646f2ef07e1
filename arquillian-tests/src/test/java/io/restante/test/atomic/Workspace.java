package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A resource of each kind that atomic commands write to. All have the same name. */
record Workspace(TestDomain domain, String name) {
  /** Creates the resources with default settings. */
  static Workspace in(TestDomain domain) {
    Workspace created = new Workspace(domain, TestDomain.unique("work"));
    created.mailbox().put(Map.of()).expect(201);
    created.collection().put(Map.of()).expect(201);
    created.topic().put(Map.of()).expect(201);
    created.queue().put(Map.of()).expect(201);
    return created;
  }

  RestMailbox mailbox() {
    return domain.mailboxNamed(name);
  }

  RestTopic topic() {
    return RestTopic.named(domain, name);
  }

  RestQueue queue() {
    return RestQueue.named(domain, name);
  }

  RestCollection collection() {
    return RestCollection.named(domain, name);
  }

  Reply read(String key) {
    return collection().read(key);
  }

  Reply run(Map<String, ?> command) {
    return domain.admin().post(commandsPath(), command);
  }

  String commandsPath() {
    return "/domains/" + domain.domain() + "/commands";
  }

  /** Returns a command that writes a record, an event, a message and an envelope with this id. */
  Map<String, Object> outputs(String id) {
    return outputs(List.of(this), id);
  }

  /** Returns a command with the outputs of several workspaces, in their order. */
  static Map<String, Object> outputs(List<Workspace> all, String id) {
    return new HashMap<>(
        Map.of(
            "records", all.stream().map(each -> each.record(id, Map.of("value", 0))).toList(),
            "events", all.stream().map(each -> each.event(id, 0)).toList(),
            "messages", all.stream().map(each -> each.message(id, 0)).toList(),
            "envelopes", all.stream().map(each -> each.envelope(id, 0)).toList()));
  }

  /** Returns a command that acknowledges a delivery and writes the outputs for its id. */
  Map<String, Object> completion(RestQueue input, Given delivery) {
    Map<String, Object> command = outputs(delivery.messageId());
    command.put("acks", List.of(Map.of("queue", input.name(), "token", delivery.token())));
    return command;
  }

  Map<String, Object> record(String key, Map<String, ?> fields) {
    Map<String, Object> member = new TreeMap<>(fields);
    member.put("collection", name);
    member.put("key", key);
    return member;
  }

  Map<String, Object> event(String id, int content) {
    return topic().item(id, Map.of("payload", content));
  }

  Map<String, Object> message(String id, int content) {
    return RestQueue.message(id, Map.of("queue", name, "payload", content));
  }

  Map<String, Object> envelope(String id, int content) {
    return RestMailbox.envelope(id, new byte[] {(byte) content}, Map.of("mailbox", name));
  }

  List<String> eventIds() {
    return topic().readAll(100).stream().map(event -> event.path("eventId").asText()).toList();
  }

  /** Fails unless there is exactly one event, message and envelope for each id, and no other. */
  void requireOutputs(List<String> ids) {
    assertThat(eventIds()).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(mailbox().pendingIds())
        .as("envelopes, in the order of events")
        .isEqualTo(eventIds());
    assertThat(queue().counter("storedMessages")).isEqualTo(ids.size());
    requireConsistent();
  }

  /** Compares the counters of all resources of the domain with their rows. */
  void requireConsistent() {
    for (String kind : List.of("mailbox", "collection", "topic", "queue")) {
      Map<String, String> all = Map.of("domain", domain.domain(), kind + "Pattern", "*");
      JsonNode check = domain.admin().post("/admin/check", all).expect(200).json();
      assertThat(check.path("checked").asInt()).as(kind).isPositive();
      assertThat(check.required("inconsistent")).as(kind).isEmpty();
    }
  }
}
