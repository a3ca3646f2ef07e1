package io.restante.test.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.Records;
import io.restante.record.StoredRecord;
import io.restante.record.WriteOptions;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Together;
import io.restante.test.shop.Bookings;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The session bean for records, in transactions of an application that also writes its own table.
 */
@ExtendWith(ArquillianExtension.class)
class RecordsBeanIT {
  private static final String RESOURCE = "record-fixture.properties";

  private final Properties fixture = new Properties();
  private final String key = UUID.randomUUID().toString();

  @EJB(lookup = "java:global/restante/restante-ejb/RecordsBean!io.restante.record.Records")
  private Records records;

  @EJB private Bookings bookings;

  @Resource private UserTransaction transaction;

  private RecordAddress record;
  private Caller reader;
  private Caller writer;

  @Deployment
  static WebArchive deployment() {
    TestDomain domain = TestDomain.newDomain();
    RestCollection.named(domain, "stock").put(Map.of()).expect(201);
    RestCollection.named(domain, "small").put(Map.of("maxRecords", 3)).expect(201);
    RestCollection.named(domain, "stock").write("remote", Map.of("left", 12)).expect(201);
    String properties =
        String.join(
            "\n",
            "domain=" + domain.domain(),
            "writer=" + domain.principal(domain.grant("record:write", "collections/*")).id(),
            "reader=" + domain.principal(domain.grant("record:read", "collections/*")).id());
    return InsideServer.archive(RecordsBeanIT.class, Bookings.class, Together.class)
        .addAsResource(new StringAsset(properties), RESOURCE);
  }

  @BeforeEach
  void readFixture() throws IOException {
    try (InputStream stream = getClass().getClassLoader().getResourceAsStream(RESOURCE)) {
      fixture.load(stream);
    }
    record = address("stock", key);
    reader = new Caller(fixture.getProperty("reader"));
    writer = new Caller(fixture.getProperty("writer"));
  }

  @AfterEach
  void endTransaction() throws Exception {
    if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
      transaction.rollback();
    }
  }

  @Test
  void applicationReadsTheRecordOfARemoteWorker() {
    assertThat(records.get(reader, address("stock", "remote")).orElseThrow().value())
        .isEqualTo("{\"left\":12}");
  }

  @Test
  void recordAndRowOfTheCallerBecomeVisibleTogether() throws Exception {
    transaction.begin();
    bookings.book(key);
    put("2", put("1", 0L));
    assertThat(value()).hasValue("2");
    assertThat(Together.call(1, i -> value()).get(0)).isEmpty();
    transaction.commit();

    assertThat(value()).hasValue("2");
    assertThat(bookings.count(key)).isEqualTo(1);
  }

  @Test
  void rollbackUndoesWritesAndDeletes() throws Exception {
    put("1", null);
    Optional<StoredRecord> before = records.get(reader, record);

    transaction.begin();
    records.delete(writer, record, put("2", null));
    assertThat(value()).isEmpty();
    transaction.rollback();

    assertThat(records.get(reader, record)).isPresent().isEqualTo(before);
  }

  @Test
  void falseConditionRollsBackTheTransactionOfTheCaller() throws Exception {
    long revision = put("1", null);
    requireRefused(ErrorCode.REVISION_CONFLICT, () -> records.delete(writer, record, revision + 1));

    transaction.begin();
    bookings.book(key);
    requireRefused(ErrorCode.REVISION_CONFLICT, () -> put("2", 0L));

    assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
    assertThat(bookings.count(key)).isZero();
    assertThat(value()).hasValue("1");
  }

  @Test
  void writeSetsRevisionAndExpiry() {
    long revision = records.put(writer, record, "null", new WriteOptions(null, 600L));

    StoredRecord stored = records.get(reader, record).orElseThrow();

    assertThat(stored)
        .isEqualTo(
            new StoredRecord(
                key,
                revision,
                stored.updatedAt(),
                stored.updatedAt().plusSeconds(600),
                "null",
                null));
  }

  @Test
  void valueFollowsTheRulesOfTheRoute() {
    for (String value :
        Arrays.asList(
            null,
            "",
            "{",
            "1 2",
            "[".repeat(65) + "]".repeat(65),
            "\"" + "x".repeat(65_535) + "\"")) {
      requireRefused(ErrorCode.VALIDATION_FAILED, () -> put(value, null));
    }

    put("[".repeat(16) + "]".repeat(16), 0L);
  }

  @Test
  void eachCallNeedsItsGrantAndACollection() {
    requireRefused(ErrorCode.FORBIDDEN, () -> records.get(writer, record));
    requireRefused(ErrorCode.FORBIDDEN, () -> records.put(reader, record, "1", WriteOptions.NONE));
    requireRefused(ErrorCode.FORBIDDEN, () -> records.delete(reader, record, null));
    requireRefused(ErrorCode.NOT_FOUND, () -> records.get(reader, address("unknown", key)));
  }

  /**
   * Unlike requests over REST, these calls have separate transactions, which compete for the lock.
   */
  @Test
  void concurrentTransactionsFillTheCollectionExactly() {
    List<String> outcomes =
        Together.call(
            12,
            i -> {
              try {
                records.put(writer, address("small", "k" + i), "1", WriteOptions.NONE);
                return "stored";
              } catch (RestanteException refusal) {
                return refusal.code().name();
              }
            });

    assertThat(outcomes)
        .containsOnly("stored", "RESOURCE_EXHAUSTED")
        .filteredOn("stored"::equals)
        .hasSize(3);
  }

  private long put(String value, Long ifRevision) {
    return records.put(writer, record, value, new WriteOptions(ifRevision, null));
  }

  private Optional<String> value() {
    return records.get(reader, record).map(StoredRecord::value);
  }

  private RecordAddress address(String collection, String recordKey) {
    return new CollectionAddress(fixture.getProperty("domain"), collection).record(recordKey);
  }

  private static void requireRefused(ErrorCode code, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            RestanteException.class, refusal -> assertThat(refusal.code()).isEqualTo(code));
  }
}
