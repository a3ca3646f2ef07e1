package io.restante.test.record;

import static io.restante.test.record.RestCollection.keysOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Together;
import io.restante.test.request.Refusals;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of a collection. */
@ExtendWith(OwnResources.class)
record RecordLimitsIT(RestCollection stock) {
  private static final int ROOM = 20;

  /** Each record has ten bytes. */
  @ParameterizedTest
  @CsvSource({"maxRecords, 1", "maxBytes, 10"})
  void concurrentWritesFillTheCollectionExactly(String limit, int perRecord) {
    stock.put(Map.of(limit, ROOM * perRecord, "maxRecordBytes", 5)).expect(200);
    List<String> keys = RestCollection.keys(ROOM + 32);

    List<Reply> replies = Together.call(keys.size(), i -> stock.write(keys.get(i), valueOf(5)));

    assertThat(replies)
        .filteredOn(reply -> reply.status() != 201)
        .hasSize(32)
        .allSatisfy(RecordLimitsIT::requireFull);
    assertThat(replies)
        .filteredOn(reply -> reply.status() == 201)
        .map(RestCollection::revision)
        .doesNotHaveDuplicates();
    assertThat(keysOf(stock.list("")))
        .isEqualTo(
            keys.stream().filter(key -> replies.get(keys.indexOf(key)).status() == 201).toList());
    stock.requireRightCounters();
  }

  @Test
  void replacedRecordNeedsRoomOnlyForItsGrowth() {
    stock.put(Map.of("maxRecords", 1, "maxBytes", 20, "maxRecordBytes", 20)).expect(200);
    stock.write("lamp", valueOf(10)).expect(201);

    stock.write("lamp", valueOf(16)).expect(200);
    requireFull(stock.write("lamp", valueOf(17)));

    assertThat(stock.counter("recordBytes")).isEqualTo(20);
    assertThat(stock.read("lamp").text("value")).isEqualTo(valueOf(16));
  }

  @Test
  void refusedWriteSucceedsWithTheSameIdempotencyKeyAfterADelete() {
    stock.put(Map.of("maxRecords", 1)).expect(200);
    stock.write("lamp", 1).expect(201);
    RestCollection keyed = stock.as(stock.caller().withKey("key"));
    requireFull(keyed.write("desk", 1));

    stock.deleteRecord("lamp").expect(204);

    keyed.write("desk", 1).expect(201);
  }

  @Test
  void loweredLimitsRefuseOnlyWritesThatNeedMoreRoom() {
    List.of("a", "b", "c").forEach(key -> stock.write(key, valueOf(10)).expect(201));

    stock.put(Map.of("maxRecords", 1, "maxBytes", 11, "maxRecordBytes", 11)).expect(200);

    requireFull(stock.write("d", 1));
    requireFull(stock.write("a", valueOf(11)));
    stock.write("a", valueOf(10)).expect(200);
    stock.write("a", valueOf(9)).expect(200);
    stock.deleteRecord("b").expect(204);
    assertThat(keysOf(stock.list(""))).containsExactly("a", "c");
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 1 << 20})
  void largestValueIsStoredAndALargerOneIsInvalid(int limit) {
    stock.put(Map.of("maxRecordBytes", limit)).expect(200);

    stock.write("lamp", valueOf(limit)).expect(201);
    Refusals.requireInvalid(stock.write("lamp", valueOf(limit + 1)), "value");
    Refusals.requireInvalid(stock.write("lamp", valueOf(limit - 1) + "ä"), "value");

    assertThat(stock.read("lamp").text("value")).isEqualTo(valueOf(limit));
  }

  /** Returns a text that has this size as JSON. */
  private static String valueOf(int bytes) {
    return "x".repeat(bytes - 2);
  }

  private static void requireFull(Reply reply) {
    Refusals.require(reply, 429, "RESOURCE_EXHAUSTED");
  }
}
