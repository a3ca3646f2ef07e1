package io.restante.test.record;

import static io.restante.test.record.RestCollection.keysOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The list of the records in a collection. */
@ExtendWith(OwnResources.class)
record RecordListIT(RestCollection stock) {
  @Test
  void listIsInTheOrderOfBytesAndAPrefixHasNoWildcards() {
    stock.writeAll(List.of("b", "a~~", "a_b", "aXb", "a", "B", "A", "9", "10"));

    assertThat(keysOf(stock.list("")))
        .containsExactly("10", "9", "A", "B", "a", "aXb", "a_b", "a~~", "b");
    assertThat(keysOf(stock.list("prefix="))).hasSize(9);
    assertThat(keysOf(stock.list("prefix=a"))).containsExactly("a", "aXb", "a_b", "a~~");
    assertThat(keysOf(stock.list("prefix=a_"))).containsExactly("a_b");
    assertThat(keysOf(stock.list("prefix=c"))).isEmpty();
  }

  @Test
  void itemHasTheFieldsOfTheRecordWithoutItsValue() {
    stock.write("lamp", 1, 3_600).expect(201);
    ObjectNode single = (ObjectNode) stock.read("lamp").expect(200).json();
    single.remove("value");

    assertThat(stock.list("").json().path("records")).containsExactly(single);
  }

  @Test
  void pageHasFiftyRecordsOrUpToAHundred() {
    stock.writeAll(RestCollection.keys(100));

    assertThat(keysOf(stock.list(""))).hasSize(50);
    assertThat(keysOf(stock.list("limit=100"))).hasSize(100);
    assertThat(stock.list("limit=100").text("hasMore")).isEqualTo("false");
  }

  @ParameterizedTest
  @CsvSource({"limit, 0", "limit, 101", "prefix, %20", "prefix, %C3%A4"})
  void invalidParameterIsRefused(String name, String value) {
    Refusals.requireInvalid(stock.list(name + "=" + value), name);
  }

  @Test
  void pagingShowsEachRecordOnceWhileRecordsChange() {
    List<String> keys = RestCollection.keys(10);
    stock.writeAll(keys);
    stock.writeAll(List.of("a", "z"));

    Reply page = stock.list("prefix=k&limit=3");
    List<String> read = new ArrayList<>(keysOf(page));
    while (page.json().path("hasMore").asBoolean()) {
      stock.writeAll(keys);
      stock.write("k." + read.size(), 1).expect(201);
      stock.deleteRecord(read.get(read.size() - 1)).expect(204);
      page = stock.list("prefix=k&limit=3&cursor=" + page.text("nextCursor"));
      read.addAll(keysOf(page));
    }

    assertThat(read).isEqualTo(keys);
  }

  @Test
  void cursorIsValidOnlyForItsCollectionAndPrefix(RestCollection other) {
    stock.writeAll(List.of("a".repeat(128), "b"));
    String next = "cursor=" + stock.list("limit=1").text("nextCursor");

    assertThat(keysOf(stock.list(next))).containsExactly("b");
    Refusals.require(other.list(next), 400, "CURSOR_INVALID");
    Refusals.require(stock.list(next + "&prefix=b"), 400, "CURSOR_INVALID");
    stock.delete(true).expect(204);
    stock.put(Map.of()).expect(201);
    Refusals.require(stock.list(next), 400, "CURSOR_INVALID");
  }
}
