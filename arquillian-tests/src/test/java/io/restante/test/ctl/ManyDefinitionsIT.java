package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files with so many definitions that {@code apply} has several requests in flight. */
@Tag("slow")
class ManyDefinitionsIT {
  private static final int EACH = 40;

  private final TestDomain domain = TestDomain.newDomain();
  @TempDir private Path directory;

  @Test
  void creationsArePrintedInTheOrderOfThePlan() {
    Ctl file =
        file(
            "queues: {%s}, topics: {%s}, schedules: {%s}"
                .formatted(
                    many("q", "{}") + ", " + many("r", "{deadLetterQueue: qN}"),
                    many("t", "{groups: {a: {}, b: {start: {group: a}}}}"),
                    many("s", "{every: P1D, send: {queue: qN, payload: 1}}")));
    List<String> planned = changes(file.run("diff -").out());

    String applied = file.ok("apply -");

    assertThat(changes(applied)).hasSize(6 * EACH).isEqualTo(planned);
    assertThat(file.ok("diff -")).isEqualTo("No differences.\n");
  }

  @Test
  void oneRefusedCreationAmongManyPreventsDeletions() {
    Ctl.of(domain, directory).ok("create queue old");

    Ctl.Result result =
        file("queues: {in: {}, %s, q20x: {forward: {queue: in, peer: unknown}}}"
                .formatted(many("q", "{forward: {queue: in}}")))
            .run("apply - --prune")
            .expect(5);

    assertThat(result.err()).contains("Cannot create forward", "/q20x");
    assertThat(changes(result.out())).hasSize(2 * EACH + 2);
    Ctl.of(domain, directory).ok("show queue old");
  }

  @Test
  void conflictStopsTheLaterCreationsAndAllThatWereMadeArePrinted() throws IOException {
    try (RecordingProxy proxy = new RecordingProxy(TestServer.baseUri())) {
      proxy.beforeNextWrite(
          () ->
              domain
                  .admin()
                  .put("/domains/" + domain.domain() + "/queues/q10", Map.of("maxAttempts", 9))
                  .expect(201));

      Ctl.Result result =
          file("queues: {%s}".formatted(many("q", "{maxAttempts: 1}")))
              .with("RESTANTE_URL", proxy.uri().toString())
              .run("apply -");

      assertThat(result.err()).contains("/q10", "changed since the plan");
      assertThat(Ctl.of(domain, directory).json("list queues").findValuesAsText("maxAttempts"))
          .hasSize(changes(result.out()).size() + 1)
          .hasSizeLessThan(EACH / 2)
          .containsOnlyOnce("9");
    }
  }

  @Test
  void unchangedPrincipalsNeedNoRequestEach() throws IOException {
    String grants =
        "{kind: APPLICATION, grants: [{domain: %s, capability: 'queue:enqueue', resource: queues/qN}]}"
            .formatted(domain.domain());
    Ctl file =
        Ctl.at(TestServer.baseUri(), TestServer.adminToken(), directory)
            .reading("principals: {%s}".formatted(many(domain.domain() + "-", grants)));
    file.ok("apply -");

    try (RecordingProxy proxy = new RecordingProxy(TestServer.baseUri())) {
      assertThat(file.with("RESTANTE_URL", proxy.uri().toString()).ok("apply -"))
          .isEqualTo("Made 0 changes.\n");

      assertThat(proxy.answers())
          .filteredOn(answer -> !answer.contains("\"principals\""))
          .as("reads that are no page")
          .hasSize(1);
    }
  }

  private Ctl file(String ofDomain) {
    return Ctl.of(domain, directory)
        .reading("domains: {%s: {%s}}".formatted(domain.domain(), ofDomain));
  }

  /** Returns definitions with the numbers from 10 on. Each {@code qN} gets the number too. */
  private static String many(String prefix, String settings) {
    return IntStream.range(10, 10 + EACH)
        .mapToObj(i -> prefix + i + ": " + settings.replace("qN", "q" + i))
        .collect(Collectors.joining(", "));
  }

  private static List<String> changes(String output) {
    return output.lines().filter(line -> line.startsWith("create ")).toList();
  }
}
