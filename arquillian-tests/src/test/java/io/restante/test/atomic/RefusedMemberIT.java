package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command with members of all kinds changes no row if the last member of one list is refused. */
@ExtendWith(OwnResources.class)
record RefusedMemberIT(TestDomain domain, RestQueue input, RestGroup group) {
  /**
   * The column by which rows belong to a resource, and the query for the ids of a domain's
   * resources.
   */
  private static final Map<String, String> OWNERS =
      Map.of(
          "domain_id",
          "SELECT id FROM domain WHERE name = ?",
          "mailbox_id",
          ids("mailbox"),
          "collection_id",
          ids("collection"),
          "topic_id",
          ids("topic"),
          "queue_id",
          ids("queue"),
          "group_id",
          "SELECT id FROM topic_group WHERE topic_id IN (" + ids("topic") + ")");

  @ParameterizedTest
  @CsvSource({
    "queue, acks[2], 409, STALE_LEASE",
    "group, acks[2], 409, STALE_LEASE",
    "records, records[2], 409, REVISION_CONFLICT",
    "events, events[1], 409, MESSAGE_ID_CONFLICT",
    "messages, messages[2], 409, CONFLICT",
    "envelopes, envelopes[1], 429, MAILBOX_FULL",
    "inbox, inbox, 429, RESOURCE_EXHAUSTED"
  })
  @Tag("thorough")
  void lastRefusedMemberUndoesEverything(String kind, String member, int status, String code) {
    Workspace work = Workspace.in(domain);
    work.run(work.outputs("old")).expect(200);
    RestQueue ordered = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    input.enqueueAll(List.of("new", "stale"));
    group.publish("e1", "e2");
    Map<String, Object> valid = work.completion(input, input.take());
    add(valid, "acks", ack(group.take()));
    add(valid, "records", work.record("old", Map.of("delete", true)));
    add(
        valid,
        "messages",
        RestQueue.message("m", Map.of("queue", ordered.name(), "orderingKey", "key")));
    Map<String, Object> invalid = withRefused(kind, valid, work);
    List<String> before = rows();

    Reply refused = work.run(invalid);

    Refusals.require(refused, status, code);
    assertThat(refused.json().findValuesAsText("member")).containsExactly(member);
    assertThat(rows()).isEqualTo(before);
    work.run(valid).expect(200);
    assertThat(rows()).isNotEqualTo(before);
    work.requireOutputs(List.of("old", "new"));
  }

  @Test
  void codeIsThatOfTheFirstRefusalThatNoRetryOvercomes() {
    Workspace work = Workspace.in(domain);
    work.run(work.outputs("old")).expect(200);
    work.collection().put(Map.of("maxRecords", 1)).expect(200);

    Reply refused = work.run(withRefused("messages", work.outputs("new"), work));

    Refusals.require(refused, 409, "CONFLICT");
    assertThat(refused.json().path("members").findValuesAsText("code"))
        .containsExactly("RESOURCE_EXHAUSTED", "CONFLICT");
  }

  private Map<String, Object> withRefused(String kind, Map<String, Object> valid, Workspace work) {
    Map<String, Object> command = new HashMap<>(valid);
    switch (kind) {
      case "queue" -> {
        RestQueue.Given stale = input.take();
        input.result("release", stale);
        add(command, "acks", Map.of("queue", input.name(), "token", stale.token()));
      }
      case "group" -> {
        RestGroup.Delivery stale = group.take();
        group.result("release", stale);
        add(command, "acks", ack(stale));
      }
      case "records" -> add(command, kind, work.record("absent", Map.of("ifRevision", 7)));
      case "events" -> add(command, kind, work.event("old", 1));
      case "messages" -> add(command, kind, work.message("old", 1));
      case "envelopes" -> {
        work.mailbox().put(Map.of("maxPendingCount", 2)).expect(200);
        add(command, kind, work.envelope("third", 0));
      }
      default -> {
        work.collection().put(Map.of("maxRecords", 2)).expect(200);
        add(command, "records", work.record("second", Map.of("value", 0)));
        command.put(kind, work.record("third", Map.of()));
      }
    }
    return command;
  }

  private Map<String, String> ack(RestGroup.Delivery delivery) {
    return Map.of("topic", group.topic().name(), "group", group.name(), "token", delivery.token());
  }

  private static void add(Map<String, Object> command, String list, Object member) {
    command.put(
        list, Stream.concat(((List<?>) command.get(list)).stream(), Stream.of(member)).toList());
  }

  /**
   * Returns the rows of all tables that belong to the domain's resources. Other tests use the same
   * tables.
   */
  private List<String> rows() {
    List<String> rows = new ArrayList<>();
    OWNERS.forEach(
        (column, ids) -> {
          for (String table :
              Rows.texts(
                  "SELECT table_name FROM information_schema.columns"
                      + " WHERE table_schema = DATABASE() AND column_name = ?",
                  column)) {
            rows.addAll(
                Rows.texts(
                    "SELECT '%s', t.* FROM %1$s t WHERE %s IN (%s)".formatted(table, column, ids),
                    domain.domain()));
          }
        });
    return rows.stream().sorted().toList();
  }

  private static String ids(String table) {
    return "SELECT r.id FROM " + table + " r JOIN domain d ON d.id = r.domain_id AND d.name = ?";
  }
}
