package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands export, diff and apply on one domain of the shared server. */
class DefinitionsIT {
  private final TestDomain domain = TestDomain.newDomain();
  @TempDir Path directory;
  private Ctl ctl;

  @BeforeEach
  void connect() {
    ctl = Ctl.of(domain, directory);
  }

  @Test
  void exportOfADomainCanBeAppliedByAnotherPrincipalWithoutAnyChange() {
    String sections =
        """
        queues:
          in:
          out: {forward: {queue: in}}
        schedules:
          nightly: {cron: 30 2 * * *, send: {queue: in, payload: 1}}
        """;
    file(sections).ok("apply -");
    String owner = ctl.json("show schedule nightly").path("runsAs").asText();
    String exported = ctl.ok("export --domain " + domain.domain());
    Ctl other = ctl.with("RESTANTE_TOKEN", domain.principalWith("admin").token());

    assertThat(other.reading(exported).ok("diff - --prune")).isEqualTo("No differences.\n");
    assertThat(other.reading(exported).ok("apply - --prune")).isEqualTo("Made 0 changes.\n");
    other.reading(exported.replace("maxAttempts: 5", "maxAttempts: 6")).ok("apply -");

    assertThat(ctl.json("show queue out").path("maxAttempts").asInt()).isEqualTo(6);
    assertThat(ctl.json("show schedule nightly").path("runsAs").asText()).isEqualTo(owner);
    assertThat(ctl.json("show forward out").path("runsAs").asText()).isEqualTo(owner);
  }

  @Test
  void forwardOfAMailboxIsAppliedExportedChangedAndPruned() {
    String sections =
        "queues: {a: , b: }\nmailboxes: {office: {retention: UNTIL_FINALIZED, forward: %s}}";
    file(sections.formatted("{queue: a, deviceNames: true}")).ok("apply -");
    String exported = ctl.ok("export --domain " + domain.domain());
    assertThat(exported).contains("forward:", "deviceNames: true");
    assertThat(ctl.reading(exported).ok("diff - --prune")).isEqualTo("No differences.\n");

    file(sections.formatted("{queue: b}")).ok("apply -");

    JsonNode forward = ctl.json("show mailbox-forward office");
    assertThat(forward.path("queue").asText()).isEqualTo("b");
    assertThat(forward.path("deviceNames").asBoolean()).isTrue();

    Ctl timed = file("mailboxes: {office: {retention: TIMED, defaultTtlSeconds: 1d}}");
    assertThat(timed.run("apply - --prune").expect(5).err()).contains("without a forward");
    assertThat(ctl.json("list mailbox-forwards").required("forwards")).isEmpty();
    assertThat(timed.ok("apply - --prune")).contains("Made 1 change.");
  }

  @Test
  @Tag("thorough")
  void pruneKeepsAQueueToWhichAnotherDomainForwards() {
    String other = TestDomain.newDomain().domain();
    file("queues: {in: }").ok("apply -");
    ctl.reading(
            "domains: {%s: {queues: {out: {forward: {domain: %s, queue: in}}}}}"
                .formatted(other, domain.domain()))
        .ok("apply -");

    assertThat(file("queues:").run("diff - --prune").out())
        .contains("It is the target of forward " + other + "/out.");
  }

  @Test
  void changedScheduleKeepsTheItemThatTheFileLacks() {
    file("queues: {in: }\nschedules: {s: {every: P1D, send:"
            + " {queue: in, payload: {a: 1.10, b: no}}}}")
        .ok("apply -");

    String changes = file("schedules: {s: {cron: '@daily', send: {queue: in}}}").ok("apply -");

    assertThat(changes).contains("+ cron: \"@daily\"", "- every: P1D");
    domain.admin().post("/domains/" + domain.domain() + "/schedules/s/run", "{}").expect(201);
    assertThat(ctl.ok("receive in")).isEqualTo("{\"a\":1.10,\"b\":\"no\"}\n");
  }

  @Test
  @Tag("slow")
  void itemOfAScheduleIsExportedOnlyWithTheGrantToReadIt() {
    file("queues: {in: }\nschedules: {s: {every: P1D, send: {queue: in, payload: hidden}}}")
        .ok("apply -");
    Ctl manager =
        ctl.with("RESTANTE_TOKEN", domain.principalWith("queue:manage", "schedule:manage").token());
    String export = "export --visible --domain " + domain.domain();

    Ctl.Result partial = manager.run(export).expect(0);

    assertThat(partial.out()).contains("every: P1D").doesNotContain("hidden");
    assertThat(partial.err()).contains("is left out", "queue:read on queues/in. Ask");
    assertThat(ctl.ok(export)).contains("payload: hidden");
    ctl.ok("set queue in", "protected={fields: [/card]}");
    assertThat(ctl.ok(export)).doesNotContain("hidden");
  }

  @Test
  void diffShowsEachFieldAndChangesNothing() {
    ctl.ok("create queue orders");
    Ctl changed = file("queues: {orders: {maxAttempts: 3}, new: }");

    assertThat(changed.run("diff -").expect(1).out().lines())
        .containsExactly(
            "create queue " + domain.domain() + "/new",
            "change queue " + domain.domain() + "/orders",
            "  ~ maxAttempts: 5 -> 3");
    assertThat(changed.run("diff - --json").expect(1).json().at("/changes/1/fields/0/from").asInt())
        .isEqualTo(5);
  }

  @Test
  void scheduleThatTheServerRefusesStopsTheWholeFileWithItsLine() {
    Ctl.Result refused =
        file("""
            queues: {in: }
            schedules:
              s:
                send: {queue: in, payload: 1}
                cron: 61 * * * *
            """)
            .run("apply -")
            .expect(2);

    assertThat(refused.err()).contains("standard input:7: schedule", "Nothing was changed.");
    assertThat(ctl.json("list queues").path("queues")).isEmpty();
  }

  @Test
  void periodMayHaveAUnitLikeOtherDurations() {
    Ctl typed = file("queues: {in: }\nschedules: {s: {every: 5m, send: {queue: in, payload: 1}}}");
    String schedule = "/domains/" + domain.domain() + "/schedules/s";

    typed.ok("apply -");

    assertThat(typed.ok("diff -")).isEqualTo("No differences.\n");
    assertThat(domain.admin().put(schedule, Map.of("every", "1h30m")).expect(200).text("every"))
        .isEqualTo("PT1H30M");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "every: 5 bananas, send: {queue: in, payload: 1} | every must",
        "every: 5m, timeZone: Berlin, send: {queue: in, payload: 1} | timeZone must",
        "every: 5m, send: {queue: in, payload: 1, priority: 12} | priority must",
        "every: 5m, overlap: SKIP, send: {topic: t, type: a, payload: 1} | overlap must"
      })
  void wrongScheduleChangesNothingAlsoIfItsTargetIsNew(String schedule, String error) {
    String sections = "queues: {in: }, topics: {t: }, schedules: {s: {" + schedule + "}}";

    for (String name : List.of(domain.domain(), TestDomain.unique("new"))) {
      Ctl wrong = ctl.reading("domains: {%s: {%s}}".formatted(name, sections));

      assertThat(wrong.run("apply -").expect(2).err()).contains(error, "Nothing was changed.");
    }
    assertThat(ctl.json("list queues").path("queues")).isEmpty();
  }

  @Test
  @Tag("thorough")
  void refusedChangeIsReportedWithItsLineAndPreventsDeletions() {
    ctl.ok("create queue old");

    Ctl.Result partly =
        file("""
            queues:
              out:
                forward:
                  queue: in
                  peer: unknown
            """)
            .run("apply - --prune")
            .expect(5);

    assertThat(partly.err()).contains("standard input:7: Cannot create forward");
    assertThat(ctl.json("list queues").findValuesAsText("queue")).containsExactly("old", "out");
  }

  @Test
  void changeThatNeedsAnEmptyQueueOrAPausedGroupWaitsForThem() {
    file("queues: {orders: }\ntopics: {prices: {groups: {billing: }}}").ok("apply -");
    ctl.ok("send orders 1");
    Ctl changed =
        file(
            """
            queues: {orders: {ordering: STRICT_PER_KEY}}
            topics: {prices: {maxEvents: 7, groups: {billing: {filter: {types: price.*}}}}}
            """);

    Ctl.Result partly = changed.run("apply -").expect(5);

    assertThat(partly.err())
        .contains("need an empty queue. It has 1 message.", "need a paused group");
    assertThat(partly.out()).contains("Made 1 of 3 changes.");
    assertThat(ctl.ok("receive orders")).isEqualTo("1\n");
    assertThat(ctl.json("show group prices/billing").path("paused").asBoolean()).isFalse();
    ctl.ok("pause group prices/billing");
    assertThat(changed.ok("apply -")).contains("Made 2 changes.");
    ctl.ok("resume group prices/billing");
    changed.ok("diff -");
  }

  @Test
  void filterHeaderAndTheFilterThatUsesItAreRemovedInOneRun() {
    file("topics: {t: {filterHeaders: [region], groups: {g: {filter: {headers: {region: eu}}}}}}")
        .ok("apply -");
    ctl.ok("pause group t/g");
    Ctl without = file("topics: {t: {filterHeaders: [], groups: {g: {filter: {}}}}}");

    assertThat(without.ok("apply -")).contains("Made 2 changes.");
    without.ok("diff -");
  }

  @Test
  @Tag("thorough")
  void pruneDeletesOnlyWhatIsEmpty() {
    file("""
        queues: {empty: , full: }
        mailboxes: {bob: }
        topics: {kept: {groups: {behind: }}, gone: {groups: {idle: }}}
        """)
        .ok("apply -");
    ctl.ok("send full 1");
    ctl.ok("send topics/kept --type t 1");
    Ctl smaller = file("queues:\ntopics: {kept: {groups: }}");

    assertThat(smaller.run("apply -").expect(0).err())
        .contains("5 definitions that the file lacks");
    JsonNode result = smaller.run("apply - --prune --json").expect(5).json();

    assertThat(result.findValuesAsText("obstacle"))
        .containsExactly("It has 1 unfinished or dead event.", "It has 1 message.");
    assertThat(ctl.json("list queues").findValuesAsText("queue")).containsExactly("full");
    assertThat(ctl.json("list groups").findValuesAsText("group")).containsExactly("behind");
    assertThat(ctl.json("list topics").findValuesAsText("topic")).containsExactly("kept");
    assertThat(ctl.ok("list mailboxes")).contains("bob");
  }

  @Test
  void exportRefusesToLeaveOutWhatTheGrantsHide() {
    file("queues: {orders: , hidden: }").ok("apply -");
    Ctl weak =
        ctl.with(
            "RESTANTE_TOKEN", domain.principal(domain.grant("queue:manage", "queues/o*")).token());
    String export = "export --domain " + domain.domain();

    Ctl.Result refused = weak.run(export).expect(4);

    assertThat(refused.out()).isEmpty();
    assertThat(refused.err()).contains("queue:manage on queues/*", "--visible");
    assertThat(weak.ok(export + " --visible")).contains("orders").doesNotContain("hidden");
  }

  @Test
  void exportReplacesAFileOnlyWithTheOption() throws IOException {
    Path file = Files.writeString(directory.resolve("shop.yaml"), "# mine");
    String export = "export -o shop.yaml --domain " + domain.domain();

    ctl.run(export).expect(2);
    assertThat(file).hasContent("# mine");
    ctl.ok(export + " --overwrite --json");

    assertThat(ctl.ok("diff shop.yaml --prune")).isEqualTo("No differences.\n");
  }

  /** Returns the command line with these sections of the domain as input. They begin in line 3. */
  private Ctl file(String sections) {
    return ctl.reading("domains:\n  " + domain.domain() + ":\n" + sections.indent(4));
  }
}
