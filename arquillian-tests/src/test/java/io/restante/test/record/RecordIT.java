package io.restante.test.record;

import static io.restante.test.record.RestCollection.keysOf;
import static io.restante.test.record.RestCollection.revision;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Together;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading, writing and deleting single records. */
@ExtendWith(OwnResources.class)
record RecordIT(RestCollection stock) {
  @Test
  void lastWriteWithoutAConditionWins() {
    stock.write("lamp", Map.of("left", 12)).expect(201);
    long revision = revision(stock.write("lamp", Map.of("sold", 1)).expect(200));

    Reply read = stock.read("lamp").expect(200);

    assertThat(read.json().fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("key", "revision", "updatedAt", "value");
    assertThat(read.text("key")).isEqualTo("lamp");
    assertThat(read.json().path("value")).hasToString("{\"sold\":1}");
    assertThat(revision(read)).isEqualTo(revision);
    assertThat(read.header("ETag")).hasValue("\"" + revision + "\"");
    Refusals.require(stock.read("LAMP"), 404, "NOT_FOUND");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "false",
        "\"\"",
        "\"grün 💡\"",
        "12345678901234567890.123456789",
        "[1,null,{}]",
        "{\"b\":null,\"a\":1}"
      })
  void valueIsAnyJson(String value) {
    writeJson(value).expect(201);

    assertThat(stock.read("lamp").expect(200).text()).contains("\"value\":" + value);
  }

  @Test
  void valueMayHave64LevelsAloneAndInAnAtomicCommand() {
    String deepest = "[".repeat(64) + "]".repeat(64);
    String commands = "/domains/" + stock.domain() + "/commands";
    String command = "{\"records\":[{\"collection\":\"%s\",\"key\":\"lamp\",\"value\":%s}]}";

    writeJson(deepest).expect(201);
    stock.caller().post(commands, command.formatted(stock.name(), deepest)).expect(200);
    writeJson("[" + deepest + "]").expect(400);
    stock.caller().post(commands, command.formatted(stock.name(), "[" + deepest + "]")).expect(400);

    assertThat(stock.read("lamp").json().path("value")).hasToString(deepest);
  }

  @Test
  void malformedWriteIsRefused() {
    Refusals.requireInvalid(stock.caller().put(stock.path("lamp"), "{}"), "value");
    Refusals.requireInvalid(stock.ifAbsent().caller().put(stock.path("lamp"), "{}"), "value");
    Refusals.requireInvalid(stock.write("lamp", 1, 0), "ttlSeconds");
    Refusals.requireInvalid(stock.write("lamp", 1, 315_360_001), "ttlSeconds");
    Refusals.require(stock.ifAbsent().ifRevision(1).write("lamp", 1), 400, "VALIDATION_FAILED");

    assertThat(stock.counter("recordCount")).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "If-Match, *",
    "If-Match, \"x\"",
    "If-Match, \"-1\"",
    "If-Match, \"99999999999999999999\"",
    "If-None-Match, \"1\""
  })
  void malformedConditionIsRefused(String header, String value) {
    Refusals.requireInvalid(stock.as(stock.caller().with(header, value)).write("lamp", 1), header);
  }

  @Test
  void keyIsAnIdentifier() {
    stock.write("aZ0._-:@+~" + "k".repeat(118), 1).expect(201);

    for (String key : List.of("k".repeat(129), "a%20b", "%C3%A4")) {
      Refusals.requireInvalid(stock.write(key, 1), "key");
      Refusals.requireInvalid(stock.read(key), "key");
      Refusals.requireInvalid(stock.deleteRecord(key), "key");
    }
  }

  @Test
  void deleteSucceedsAlsoWithoutARecord() {
    stock.write("lamp", 1).expect(201);

    stock.deleteRecord("lamp").expect(204);
    stock.deleteRecord("lamp").expect(204);

    stock.read("lamp").expect(404);
    stock.requireRightCounters();
  }

  @Test
  void falseConditionChangesNothing() {
    long first = revision(stock.ifAbsent().write("lamp", 1).expect(201));
    long second = revision(stock.ifRevision(first).write("lamp", 2).expect(200));
    List<String> before = stock.rows().all();

    assertThat(requireConflict(stock.ifRevision(first).write("lamp", 3)).text("detail"))
        .contains(" " + second);
    requireConflict(stock.ifRevision(first).deleteRecord("lamp"));
    requireConflict(stock.ifAbsent().write("lamp", 3));
    requireConflict(stock.ifAbsent().deleteRecord("lamp"));
    requireConflict(stock.ifRevision(second).write("absent", 3));
    requireConflict(stock.ifRevision(second).deleteRecord("absent"));

    assertThat(stock.rows().all()).isEqualTo(before);
    stock.ifRevision(second).deleteRecord("lamp").expect(204);
    stock.read("lamp").expect(404);
  }

  @Test
  void idempotencyKeyCannotBeUsedForAnotherWrite(RestCollection other) {
    RestCollection keyed = stock.as(stock.caller().withKey("key"));
    keyed.write("lamp", 1).expect(201);

    for (Reply reply :
        List.of(
            keyed.write("lamp", 2),
            keyed.write("desk", 1),
            keyed.write("lamp", 1, 60),
            keyed.ifAbsent().write("lamp", 1),
            other.as(keyed.caller()).write("lamp", 1))) {
      Refusals.require(reply, 422, "IDEMPOTENCY_KEY_REUSED");
    }
  }

  @Test
  void revisionsRiseInTheWholeCollectionAlsoAfterADelete() {
    long desk = revision(stock.write("desk", 1));
    long lamp = revision(stock.write("lamp", 1));
    long sameValue = revision(stock.write("lamp", 1));
    stock.deleteRecord("lamp").expect(204);
    long again = revision(stock.write("lamp", 1).expect(201));

    assertThat(List.of(0L, desk, lamp, sameValue, again)).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void oneOfConcurrentWritesWithTheSameConditionSucceeds() {
    RestCollection seen = stock.ifRevision(revision(stock.write("lamp", -1)));

    List<Integer> statuses = Together.call(32, i -> seen.write("lamp", i).status());

    assertThat(statuses).containsOnly(200, 409).containsOnlyOnce(200);
    assertThat(stock.read("lamp").json().path("value").asInt()).isEqualTo(statuses.indexOf(200));
  }

  @Test
  void revisionsAreSkippedAfterARestore() {
    long before = revision(stock.write("lamp", 1));

    Reply restored = stock.caller().post("/admin/restored", Map.of("skip", 10)).expect(200);

    assertThat(restored.json().path("collections").asInt()).isPositive();
    assertThat(revision(stock.ifRevision(before).write("lamp", 2))).isEqualTo(before + 11);
  }

  @Test
  void damagedRecordIsListedAndCanBeReplacedOrDeleted() {
    long lamp = revision(stock.write("lamp", 1));
    stock.write("desk", 1).expect(201);
    stock.damage("lamp");
    stock.damage("desk");

    Refusals.require(stock.read("lamp"), 500, "STORAGE_DAMAGED");
    assertThat(keysOf(stock.list(""))).containsExactly("desk", "lamp");
    stock.ifRevision(lamp).write("lamp", "new").expect(200);
    stock.deleteRecord("desk").expect(204);

    assertThat(stock.read("lamp").text("value")).isEqualTo("new");
    stock.read("desk").expect(404);
    stock.requireRightCounters();
  }

  @Test
  void valueFromAnotherCollectionCannotBeDecrypted(RestCollection other) {
    stock.write("lamp", 1).expect(201);
    other.write("lamp", 2).expect(201);

    Rows.change(
        "UPDATE record r JOIN record o SET r.value = o.value"
            + " WHERE r.collection_id = ? AND o.collection_id = ?",
        stock.rows().key(),
        other.rows().key());

    Refusals.require(stock.read("lamp"), 500, "STORAGE_DAMAGED");
  }

  private Reply writeJson(String value) {
    return stock.caller().put(stock.path("lamp"), "{\"value\":" + value + "}");
  }

  private static Reply requireConflict(Reply reply) {
    return Refusals.require(reply, 409, "REVISION_CONFLICT");
  }
}
