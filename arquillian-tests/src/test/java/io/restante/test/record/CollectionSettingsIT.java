package io.restante.test.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Together;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Creating, changing and deleting collections. */
@ExtendWith(OwnResources.class)
record CollectionSettingsIT(TestDomain domain, RestCollection stock) {
  @Test
  void newCollectionHasTheDefaults() throws IOException {
    Reply created = RestCollection.named(domain, "new").put(Map.of()).expect(201);

    String expected =
        """
        {"collection": "new", "createdAt": "%s", "domain": "%s", "inconsistent": false,
         "maxBytes": 268435456, "maxRecordBytes": 65536, "maxRecords": 100000,
         "recordBytes": 0, "recordCount": 0, "fullPercent": 0, "lastRevision": 0,
         "etag": "%s"}
        """
            .formatted(created.text("createdAt"), domain.domain(), created.text("etag"));
    assertThat(created.json())
        .isEqualTo(new ObjectMapper().readTree(expected))
        .isEqualTo(RestCollection.named(domain, "new").get().json());
  }

  @Test
  void settingThatIsAbsentOrNullStays() {
    Map<String, Integer> settings =
        Map.of(
            "maxRecords",
            1,
            "maxBytes",
            1 << 20,
            "maxRecordBytes",
            1 << 20,
            "ttlSeconds",
            315_360_000);
    stock.put(settings).expect(200);

    stock.caller().put(stock.path(), "{\"ttlSeconds\":null,\"maxRecords\":null}").expect(200);

    settings.forEach(
        (name, value) -> assertThat(stock.counter(name)).as(name).isEqualTo((long) value));
  }

  @ParameterizedTest
  @CsvSource({
    "maxRecords, 0",
    "maxBytes, 0",
    "maxRecordBytes, 0",
    "maxRecordBytes, 1048577",
    "ttlSeconds, 0",
    "ttlSeconds, 315360001"
  })
  void settingOutOfRangeIsRefused(String setting, long value) {
    RestCollection absent = RestCollection.named(domain, "absent");
    JsonNode before = stock.get().json();

    Refusals.requireInvalid(stock.put(Map.of(setting, value)), setting);
    Refusals.requireInvalid(absent.put(Map.of(setting, value)), setting);

    assertThat(stock.get().json()).isEqualTo(before);
    absent.get().expect(404);
  }

  @Test
  void concurrentRequestsCreateOneCollection() {
    RestCollection same = RestCollection.named(domain, "same");

    assertThat(Together.call(8, i -> same.put(Map.of()).status()))
        .containsOnly(200, 201)
        .containsOnlyOnce(201);
  }

  @Test
  void collectionWithRecordsIsDeletedOnlyByForceOfAnAdministrator() {
    RestCollection managed =
        stock.as(domain.principal(domain.grant("record:manage", "*")).client());
    ResourceRows rows = stock.rows();
    stock.write("lamp", 1).expect(201);

    Refusals.require(managed.delete(false), 409, "CONFLICT");
    Refusals.require(managed.delete(true), 403, "FORBIDDEN");
    stock.read("lamp").expect(200);
    stock.delete(true).expect(204);

    assertThat(rows.all()).isEmpty();
    for (Reply reply :
        List.of(
            stock.get(),
            stock.delete(false),
            stock.list(""),
            stock.read("lamp"),
            stock.write("lamp", 1),
            stock.deleteRecord("lamp"))) {
      Refusals.require(reply, 404, "NOT_FOUND");
    }
    stock.put(Map.of()).expect(201);
    stock.ifAbsent().write("lamp", 2).expect(201);
  }

  @Test
  void changesOfTheCollectionAndReadsByAnAdministratorAreAudited() {
    stock.put(Map.of("maxRecords", 5)).expect(200);
    stock.delete(false).expect(204);
    stock.put(Map.of()).expect(201);
    stock.write("lamp", 1).expect(201);
    stock.read("lamp").expect(200);
    stock.delete(true).expect(204);

    assertThat(
            Rows.texts(
                "SELECT action FROM audit_record WHERE resource = ? ORDER BY id",
                "collections/" + stock.name()))
        .containsExactly(
            "collection.create",
            "collection.change",
            "collection.delete",
            "collection.create",
            "record.read",
            "collection.delete.force");
  }
}
