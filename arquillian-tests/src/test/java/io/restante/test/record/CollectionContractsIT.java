package io.restante.test.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.CountersContract;
import io.restante.test.contract.EncryptionContract;
import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceUnderTest;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.start.Timers;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtendWith;

/** The contracts of counters and encryption, for collections. */
@ExtendWith(OwnResources.class)
record CollectionContractsIT(TestDomain domain) implements CountersContract, EncryptionContract {
  @Override
  public ResourceUnderTest newResource() {
    return new CollectionResource(
        RestCollection.in(
            domain, Map.of("maxRecords", 20, "maxBytes", 2_000, "maxRecordBytes", 300)));
  }

  private record CollectionResource(RestCollection collection) implements ResourceUnderTest {
    @Override
    public String kind() {
      return "collection";
    }

    @Override
    public String domain() {
      return collection.domain();
    }

    @Override
    public String name() {
      return collection.name();
    }

    @Override
    public Reply send(String key, String text) {
      return collection.write(key, text);
    }

    @Override
    public String read(String key) {
      Reply read = collection.read(key);
      return read.status() == 200 ? read.text("value") : read.code();
    }

    @Override
    public List<Supplier<Reply>> writes() {
      collection.writeAll(List.of("a", "b", "c"));
      return List.of(
          () -> collection.write("new", 1),
          () -> collection.write("a", 1),
          () -> collection.deleteRecord("b"),
          () -> collection.writeToAll(List.of(name()), "c", "text"),
          () -> collection.put(Map.of()));
    }

    @Override
    public Reply writeAtRandom(Random random, String newKey, List<String> names) {
      String key = "k" + random.nextInt(15);
      String value = "x".repeat(random.nextInt(200));
      return switch (random.nextInt(6)) {
        case 0 -> collection.write(key, value);
        case 1 -> collection.write(key, value, 60);
        case 2 -> collection.write(newKey, value, 60);
        case 3 -> collection.ifAbsent().write(key, value);
        case 4 -> collection.writeToAll(names, key, value);
        default -> collection.deleteRecord(key);
      };
    }

    @Override
    public void requireRightCounters() {
      Timers.trigger(RecordExpiryIT.TIMER);
      collection.requireRightCounters();
      assertThat(collection.counter("recordCount"))
          .as("records, of which none has expired")
          .isEqualTo(RestCollection.keysOf(collection.list("")).size());
    }

    @Override
    public List<String> contradictions() {
      return List.of(
          "UPDATE collection SET record_count = record_count + 1 WHERE id = %d",
          "UPDATE collection SET record_bytes = record_bytes - 1 WHERE id = %d",
          "UPDATE collection SET next_revision = next_revision - 1 WHERE id = %d",
          "UPDATE record SET expires_at = updated_at + INTERVAL 1 DAY WHERE collection_id = %d",
          "DELETE FROM record WHERE record_key = 'c' AND collection_id = %d");
    }

    @Override
    public String bodies() {
      return "record";
    }

    @Override
    public String bodyColumn() {
      return "value";
    }

    @Override
    public String sequence() {
      return "revision";
    }
  }
}
