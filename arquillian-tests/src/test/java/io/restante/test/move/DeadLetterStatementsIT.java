package io.restante.test.move;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.ctl.Ctl;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.GeneralLog;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The dead letters of a page share their statements, when they are saved and when they move. */
@OnFaultServer
class DeadLetterStatementsIT {
  private static final int LETTERS = 100;

  /** Timers run beside the test, and may repeat a statement a few times. */
  private static final int FEW = LETTERS / 5;

  private final OwnServer own = FaultServer.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));

  @ParameterizedTest
  @ValueSource(strings = {"queue", "topic"})
  void savedPageNeedsFewReadsAndCommits(String kind, @TempDir Path directory) throws SQLException {
    RestLeases<?, ?> source = withDeadLetters(kind);
    Ctl ctl =
        Ctl.in(directory)
            .with("RESTANTE_URL", own.baseUri(0).toString())
            .with("RESTANTE_TOKEN", own.adminToken())
            .with("RESTANTE_DOMAIN", domain.domain());

    List<String> statements =
        statementsOf(
            () ->
                assertThat(ctl.ok("dead-letters save " + source.resource())).hasLineCount(LETTERS));

    assertThat(statements).filteredOn(sql -> sql.contains(kind + "_body")).hasSizeBetween(1, FEW);
    assertThat(statements).filteredOn("COMMIT"::equals).hasSizeLessThan(LETTERS / 2);
    assertThat(
            own.queryNumber(
                "SELECT COUNT(*) FROM audit_record WHERE action = 'message.read' AND domain = '%s'"
                    .formatted(domain.domain())))
        .isEqualTo(kind.equals("queue") ? LETTERS : 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"queue", "topic"})
  void movedPageNeedsFewReadsAndEachCopyHasItsOwnDetail(String kind) throws SQLException {
    RestLeases<?, ?> source = withDeadLetters(kind);
    RestQueue target = RestQueue.in(domain, Map.of());

    List<String> statements =
        statementsOf(
            () -> {
              source.put(Map.of("deadLetterQueue", target.name())).expect(200);
              patiently().until(() -> target.counter("storedMessages") == LETTERS);
            });

    for (String table : List.of(kind + "_body", kind + "_failure")) {
      assertThat(statements)
          .filteredOn(sql -> sql.startsWith("SELECT") && sql.contains(table))
          .hasSizeBetween(1, FEW);
    }
    assertThat(target.receive(Map.of("maxMessages", LETTERS)).json().findValues("headers"))
        .hasSize(LETTERS)
        .allSatisfy(
            headers ->
                assertThat(headers.path("restanteDetail").asText())
                    .isEqualTo("Of " + headers.path("restanteSourceId").asText()));
  }

  private RestLeases<?, ?> withDeadLetters(String kind) {
    List<String> ids = IntStream.range(0, LETTERS).mapToObj(i -> "m" + i).toList();
    if (kind.equals("queue")) {
      RestQueue queue = RestQueue.in(domain, Map.of());
      queue.enqueueAll(ids);
      RestQueue.deliveries(queue.receive(Map.of("maxMessages", LETTERS)))
          .forEach(each -> queue.result("nack", each, nack(each.id())));
      return queue;
    }
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    group.topic().publishAll(ids);
    group.lease(LETTERS).forEach(each -> group.result("nack", each, nack(each.id())));
    return group;
  }

  private static Map<String, ?> nack(String id) {
    return Map.of("final", true, "detail", "Of " + id);
  }

  private List<String> statementsOf(Runnable work) throws SQLException {
    GeneralLog.startInTable(own);
    try {
      work.run();
    } finally {
      GeneralLog.stop(own);
    }
    return GeneralLog.inTable(own).stream().map(GeneralLog.Entry::sql).toList();
  }
}
