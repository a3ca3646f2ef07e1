package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.route.QueueCalls;
import io.restante.test.webhook.WebhookReceiver;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command names first what it breaks, and {@code apply} checks first and repairs. */
@Tag("slow")
class DependentsCommandsIT {

  private static final String SENDERS =
      """
      {queues: {a: {forward: {queue: b}, deadLetterQueue: b, expiryQueue: b}, b: {},
        p: {push: {url: '%s'}}},
       mailboxes: {m: {retention: UNTIL_FINALIZED, forward: {queue: b}}},
       topics: {t: {groups: {g: {deadLetterQueue: b}}}},
       schedules: {s: {cron: '0 0 1 1 *', send: {queue: b, payload: 1}}}}""";

  private final TestDomain domain = TestDomain.newDomain();
  private final TestPrincipal author = domain.principal(domain.grant("admin", "*"));

  @AutoClose final WebhookReceiver endpoint = WebhookReceiver.start();
  @TempDir Path directory;

  private Ctl ctl;

  @BeforeEach
  void connect() {
    ctl = Ctl.of(domain, directory);
  }

  @AfterAll
  static void deleteForwards() {
    QueueCalls.deleteForwards();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --erase"})
  void questionNamesTheSettingsThatRunAsAPrincipal(String option) {
    createForwardAsAuthor();

    assertThat(ctl.run("delete principal " + author.id() + option).expect(2).err())
        .contains("The forward of queues/a");
  }

  @Test
  void removalOfAGrantNamesTheSettingsThatRunAsThePrincipal() {
    createForwardAsAuthor();

    assertThat(ctl.run("grant remove " + author.id() + " admin=*").expect(0).err())
        .contains("The forward of queues/a");
  }

  @Test
  void questionSaysThatAMailboxBelongsToADevice() {
    ctl.ok("device enrol d");

    assertThat(ctl.run("delete mailbox d").expect(2).err()).contains("restantectl device erase d");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --erase"})
  void applyTakesOverTheSettingsOfAPrincipalThatIsGone(String option) {
    String senders = SENDERS.formatted(endpoint.url("/"));
    file(ctl.with("RESTANTE_TOKEN", author.token()), senders).ok("apply -");
    Ctl file = file(ctl, senders);
    file.ok("diff -");
    ctl.ok("delete principal " + author.id() + " --yes" + option);

    assertThat(file.run("diff -").expect(1).out().lines().filter(line -> line.contains("runsAs")))
        .hasSize(7);
    file.ok("apply -");

    file.ok("diff -");
    ctl.ok("send a 1");
    assertThat(ctl.ok("receive b --wait 20")).contains("1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{selector: 'region ='}", "{types: ['*.created']}", "{headers: {region: [eu]}}"})
  void applyChangesNothingIfAFilterIsWrong(String filter) {
    Ctl file = file(ctl, "{topics: {t: {groups: {g: {filter: %s}}}}}".formatted(filter));

    assertThat(file.run("apply -").expect(2).err()).contains("filter.", "Nothing was changed.");

    assertThat(ctl.json("list topics").path("topics")).isEmpty();
  }

  @Test
  void diffNamesTheEventsThatAChangeDeletes() {
    ctl.ok("create topic t --set latestPerKey=true");
    ctl.ok("send topics/t --type t --key k 1");
    ctl.ok("purge topics/t --yes");
    Ctl file = file(ctl, "{topics: {t: {latestPerKey: false}}}");

    assertThat(file.run("diff -").expect(1).out()).contains("deletes 1 latest event");

    assertThat(file.run("apply -").expect(0).err()).contains("deletes 1 latest event");
  }

  private void createForwardAsAuthor() {
    file(ctl.with("RESTANTE_TOKEN", author.token()), "{queues: {a: {forward: {queue: b}}, b: {}}}")
        .ok("apply -");
  }

  private Ctl file(Ctl caller, String ofDomain) {
    return caller.reading("{version: 1, domains: {%s: %s}}".formatted(domain.domain(), ofDomain));
  }
}
