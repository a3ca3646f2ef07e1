package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.webhook.WebhookReceiver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A colleague acts between the read and the write of a command. */
@Tag("slow")
class OutdatedCommandsIT {

  private final TestDomain domain = TestDomain.newDomain();
  @AutoClose final WebhookReceiver endpoint = WebhookReceiver.start();
  @AutoClose RecordingProxy proxy;
  @TempDir Path directory;
  private Ctl colleague;
  private Ctl ctl;

  @BeforeEach
  void connect() throws IOException {
    proxy = new RecordingProxy(TestServer.baseUri());
    colleague = Ctl.of(domain, directory);
    ctl = colleague.with("RESTANTE_URL", proxy.uri().toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          create topic t | create queue q --set maxAttempts=1 | create queue q --set maxAttempts=2
          create queue q | set queue q maxAttempts=1 | set queue q maxAttempts=2
          create queue q | set queue q maxAttempts=1 | delete queue q --yes
          create queue q | delete queue q --yes | delete queue q --yes; create queue q
          create queue q | delete queue q --yes --force | send q 1
          create queue q | purge q --yes | delete queue q --yes; create queue q
          create mailbox m | delete mailbox m --yes --force | send mailboxes/m x
          create topic t | delete topic t --yes --force | send topics/t --type t 1
          create collection c | delete collection c --yes --force | set collection c maxRecords=1
          create topic t; create group t/g | set group t/g maxAttempts=1 | set group t/g maxAttempts=2
          create queue q; create queue r; create forward q --set queue=r | set forward q prefix=a | set forward q prefix=b
          create queue q; create schedule s --set every=PT9H --set send={"queue":"q","payload":1} | delete schedule s --yes | set schedule s catchUp=3
          create queue q; push set q URL | push retry q | set push q concurrency=2
          create queue q; push set q URL | push set q URL | set push q concurrency=2
          create queue q; push set q URL | push delete q --yes | set push q concurrency=2
          create queue q; create mailbox m --set retention=UNTIL_FINALIZED; create mailbox-forward m --set queue=q | set mailbox-forward m deviceNames=true | delete mailbox-forward m --yes
          create mailbox m | webhook set m URL | webhook set m URL
          create mailbox m; webhook set m URL | webhook delete m --yes | webhook set m URL
          create queue q | device enrol d --issue-token | device enrol d
          device enrol d | device erase d --yes | device enrol d --submit-to x
          """)
  void commandChangesNothingThatItHasNotSeen(String before, String command, String meanwhile) {
    runAll(before);
    proxy.beforeNextWrite(() -> runAll(meanwhile));

    Ctl.Result result = ctl.run(command.replace("URL", endpoint.url("/"))).expect(4);

    assertThat(result.err()).contains("REVISION_CONFLICT");
  }

  @Test
  void deletionTakesWhatArrivesMeanwhileOnlyOnRequest() {
    runAll("create queue q; send q 1");
    proxy.beforeNextWrite(() -> runAll("send q 2"));
    assertThat(ctl.run("delete queue q --yes --force").expect(4).err()).contains("--also-new");

    proxy.beforeNextWrite(() -> runAll("send q 3"));
    ctl.ok("delete queue q --yes --force --also-new");

    assertThat(domain.audit("queue.delete.force").at("/0/detail").asText())
        .startsWith("messages 3");
  }

  @Test
  void confirmationRemovesNothingThatHasArrivedAfterTheQuestion() {
    runAll("create queue q; create queue r; create forward r --set queue=q; send q 1");
    assertThat(ctl.run("purge q").expect(2).err()).contains("remove 1 message");
    assertThat(ctl.run("delete queue q --force").expect(2).err())
        .contains("with 1 message", "The forward of queues/r");
    runAll("send q 2");

    ctl.run("delete queue q --force --through 1 --yes").expect(4);
    assertThat(ctl.ok("purge q --through 1 --yes")).contains("Purged 1 message");

    assertThat(colleague.json("show queue q").path("storedMessages").asInt()).isOne();
    ctl.ok("delete queue q --force --through 2 --yes");
  }

  @Test
  void applyStopsAtAResourceThatHasChangedAfterItsPlan() {
    runAll("create queue a; create queue b; create queue z");
    proxy.beforeNextWrite(() -> runAll("set queue b maxAttempts=9"));

    Ctl.Result result =
        apply("{queues: {a: {maxAttempts: 1}, b: {maxAttempts: 1}, c: {}}}").expect(5);

    assertThat(result.err()).contains("/b", "changed since the plan");
    assertThat(colleague.json("list queues").findValuesAsText("maxAttempts"))
        .containsExactly("1", "9", "5");
  }

  @Test
  void pruneKeepsAGroupThatHasGotAnEventAfterThePlan() {
    runAll("create topic t; create group t/g");
    proxy.beforeNextWrite(() -> runAll("send topics/t --type t 1"));

    apply("{topics: {t: {groups: {}}}}").expect(5);

    assertThat(colleague.json("show group t/g").at("/lag/events").asInt()).isOne();
  }

  @Test
  void twoRunsThatWantTheSameBothSucceed() {
    proxy.beforeNextWrite(() -> runAll("create queue a --set maxAttempts=1"));

    assertThat(apply("{queues: {a: {maxAttempts: 1}, b: {}}}").expect(0).out())
        .contains("Made 2 changes.");
  }

  private Ctl.Result apply(String ofDomain) {
    return ctl.reading("{version: 1, domains: {%s: %s}}".formatted(domain.domain(), ofDomain))
        .run("apply - --prune");
  }

  private void runAll(String commands) {
    Stream.of(commands.replace("URL", endpoint.url("/")).split("; ", -1)).forEach(colleague::ok);
  }
}
