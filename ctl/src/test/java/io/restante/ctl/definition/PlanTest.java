package io.restante.ctl.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanTest {
  private static final String GRANTS =
      "'grants':[{'domain':'main','capability':'admin','resource':'*'}],'kind':'OPERATOR'";

  private final Map<Address, ExistingResource> server = new TreeMap<>();

  @BeforeEach
  void addTheDomain() {
    has(Kind.DOMAIN, "main", "");
  }

  @Test
  void absentFieldsAndOtherFormsOfTheSameValueAreNoChange() {
    has(
        Kind.QUEUE,
        "main/q",
        "'maxAttempts':3,'retryFactor':2.0,'protected':{'fields':['/b','/a'],'headers':[]}");
    has(
        Kind.SCHEDULE,
        "main/s",
        "'cron':'@daily','from':'2027-01-01T00:00:00.000Z','send':{'queue':'q'}");

    Plan plan =
        plan(
            "queues: {q: {retryFactor: 2, protected: {fields: [/a, /b]}}}, schedules:"
                + " {s: {from: 2027-01-01 01:00+01, send: {queue: q}}}",
            true);

    assertThat(plan.lines()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "latestPerKey: false | deletes 2 latest events",
        "retainSeconds: 60 | up to 5 events",
        "pinSeconds: 60 | up to 5 events",
        "whenFull: DROP_OLDEST, maxEvents: 3 | up to 5 events",
        "retainSeconds: 0 |",
        "retainSeconds: 7200 |",
        "maxEvents: 3 |",
        "whenFull: DROP_OLDEST |"
      })
  void changeOfATopicNamesWhatItDeletes(String settings, String loss) {
    has(
        Kind.TOPIC,
        "main/t",
        "'latestPerKey':true,'latestEvents':2,'storedEvents':5,'storedBytes':50,'groups':1,"
            + "'retainSeconds':3600,'pinSeconds':0,'whenFull':'REFUSE','maxEvents':9,'maxBytes':1000000");

    Plan plan = plan("topics: {t: {" + settings + "}}", false);

    assertThat(plan.losses()).hasSize(loss == null ? 0 : 1).allMatch(line -> line.contains(loss));
    assertThat(plan.lines())
        .filteredOn(line -> line.contains("Warning"))
        .hasSameSizeAs(plan.losses());
  }

  @Test
  void newFilterOfAGroupNamesItsDeadLetters() {
    has(Kind.TOPIC, "main/t", "");
    has(Kind.GROUP, "main/t/g", "'paused':true,'deadLetters':3");

    assertThat(plan("topics: {t: {groups: {g: {filter: {types: [a]}}}}}", false).losses())
        .singleElement()
        .asString()
        .contains("up to 3 dead letters");
  }

  @Test
  void itemAlwaysCountsAsChangedAndIsNeverShown() {
    has(Kind.SCHEDULE, "main/s", "'cron':'@daily','send':{'queue':'q'}");

    Plan plan = plan("schedules: {s: {cron: '@daily', send: {queue: q, payload: private}}}", false);

    assertThat(plan.lines())
        .containsExactly("change schedule main/s", "  ~ item: is written from the file");
    assertThat(plan.toJson().toString()).doesNotContain("private");
    assertThat(Requests.body(plan.changes().get(0)).names()).containsExactly("send");
  }

  @Test
  void newPlanOfAScheduleSendsItsUnchangedBoundsAgain() {
    has(Kind.SCHEDULE, "main/s", "'every':'P1D','until':'2099-01-01T00:00:00.000Z'");

    Plan plan = plan("schedules: {s: {every: P2D, until: 2099-01-01T00:00:00Z}}", false);

    assertThat(Requests.body(plan.changes().get(0)).names())
        .containsExactlyInAnyOrder("every", "until");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "queues: {q: {maxAttempts: 0}} | maxAttempts must be 1 to 1000",
        "queues: {q: {payloadLimitBytes: 200}} | must be at most maxStoredBytes, which is 100",
        "queues: {q: {protected: {fields: card}}} | must be a JSON Pointer",
        "queues: {q: {forward: {queue: typo}}} | neither in the file nor on the server",
        "queues: {q: {push: {url: \"https://ann:secret@hooks.example/\"}}} | header Authorization",
        "topics: {t: {retainSeconds: 5}} | must be 0, or 60 to",
        "topics: {t: {groups: {g: {parkedHead: BLOCK}}}} | only with ordering STRICT_PER_KEY",
        "topics: {t: {groups: {g: {filter: {headers: {a: b}}}}}} | filterHeaders of its topic",
        "collections: {c: {protected: {headers: a}}} | records have no headers",
        "mailboxes: {m: {maxPendingBytes: 5}} | must be 1024 to",
        "mailboxes: {m: {forward: {queue: q}}} | needs a mailbox with retention: UNTIL_FINALIZED",
        "mailboxes: {m: {retention: UNTIL_FINALIZED, forward: {}}} | queue is required",
        "mailboxes: {m: {retention: UNTIL_FINALIZED, forward: {queue: typo}}} | neither in the file",
        "collections: {c: {maxBytes: 5}} | must be at least 65536",
        "schedules: {s: {every: P1D, send: {queue: q}}} | send needs the field payload"
      })
  void valueThatTheServerWouldRefuseIsFoundBeforeAnyChange(String sections, String message) {
    has(Kind.QUEUE, "main/q", "'maxStoredBytes':100,'payloadLimitBytes':100");

    assertThatThrownBy(() -> plan(sections, false)).hasMessageContainingAll("f.yaml:1: ", message);
  }

  @Test
  void pruneKeepsWhatOthersNeedAndLeavesOtherSectionsAndDomainsAlone() {
    has(Kind.QUEUE, "main/full", "'storedMessages':2");
    has(Kind.FORWARD, "main/full", "'domain':'main','queue':'next'");
    has(Kind.QUEUE, "main/next", "");
    has(Kind.QUEUE, "main/unused", "");
    has(Kind.MAILBOX, "main/bob", "");
    has(Kind.QUEUE, "other/q", "");

    assertThat(plan("queues: ", true).lines())
        .containsExactly(
            "delete forward main/full",
            "  ! It stays with queue main/full.",
            "delete queue main/unused",
            "delete queue main/next",
            "  ! It is the target of forward main/full.",
            "delete queue main/full",
            "  ! It has 2 messages.");
  }

  @Test
  void queueForDeadLettersThatWillNotExistGetsAWarning() {
    has(Kind.QUEUE, "main/dead", "");
    String sections =
        "queues: {a: {deadLetterQueue: daed, expiryQueue: b}, b: {deadLetterQueue: dead, expiryQueue: ''}},"
            + " topics: {t: {groups: {g: {deadLetterQueue: ded}}}}";

    assertThat(plan(sections, false).notes())
        .filteredOn(note -> note.startsWith("Warning"))
        .map(note -> note.replaceFirst(", which.*", ""))
        .containsExactly(
            "Warning: queue main/a moves messages to queue main/daed",
            "Warning: group main/t/g moves messages to queue main/ded");
    assertThat(plan(sections, true).notes())
        .anyMatch(note -> note.contains("queue main/dead, which --prune deletes"));
  }

  @Test
  void forwardIsCreatedAfterItsMailboxAndItsQueue() {
    Plan plan =
        plan(
            "mailboxes: {m: {forward: {queue: q}, retention: UNTIL_FINALIZED}}, queues: {q: }",
            false);

    assertThat(plan.changes())
        .map(change -> change.address().kind())
        .containsExactly(Kind.QUEUE, Kind.MAILBOX, Kind.MAILBOX_FORWARD);
  }

  @Test
  void changedForwardOfAMailboxKeepsTheFieldsThatTheFileLacks() {
    hasForwardingMailbox(0);

    Plan plan = plan("mailboxes: {m: {forward: {deviceNames: true}}}", false);

    assertThat(plan.lines())
        .containsExactly("change mailbox-forward main/m", "  ~ deviceNames: false -> true");
    JsonObject body = Requests.body(plan.changes().getFirst());
    assertThat(body.text("queue")).isEqualTo("q");
    assertThat(body.flag("deviceNames")).isTrue();
  }

  @Test
  void mailboxOfADeviceGetsNoForward() {
    has(Kind.QUEUE, "main/q", "");
    has(Kind.MAILBOX, "main/m", "'retention':'UNTIL_FINALIZED','enrolled':true");

    assertThatThrownBy(() -> plan("mailboxes: {m: {forward: {queue: q}}}", false))
        .hasMessageContaining("enrolled device");
  }

  @Test
  void retentionWaitsUntilTheForwardIsPruned() {
    hasForwardingMailbox(0);

    Plan plan = plan("mailboxes: {m: {retention: TIMED, defaultTtlSeconds: 1d}}", true);

    assertThat(plan.lines())
        .endsWith(
            "  ! retention needs a mailbox without a forward.", "delete mailbox-forward main/m");
    assertThat(plan.notes()).isEmpty();
  }

  @Test
  void pruneKeepsTheForwardOfAMailboxWithEnvelopes() {
    hasForwardingMailbox(2);

    assertThat(plan("mailboxes: ", true).lines())
        .containsExactly(
            "delete mailbox-forward main/m",
            "  ! It stays with mailbox main/m.",
            "delete mailbox main/m",
            "  ! It has 2 envelopes.");
  }

  @Test
  void fileWithoutMailboxesPrunesNeitherTheirForwardsNorWhatTheseNeed() {
    hasForwardingMailbox(0);
    has(Kind.PRINCIPAL, "owner", "'principalId':'2'");

    assertThat(planOfFile("{domains: {main: {queues: }}, principals: }", true).lines())
        .containsExactly(
            "disable principal owner",
            "  ! mailbox-forward main/m runs as this principal.",
            "delete queue main/q",
            "  ! It is the target of mailbox-forward main/m.");
  }

  @Test
  void pruneKeepsTheCallerTheFirstAdministratorAndTheOwnerOfASchedule() {
    has(Kind.PRINCIPAL, "caller", "'principalId':'me'");
    has(Kind.PRINCIPAL, "administrator-1", "'principalId':'1'");
    has(Kind.PRINCIPAL, "owner", "'principalId':'2'");
    has(Kind.PRINCIPAL, "former", "'principalId':'3'");
    has(Kind.SCHEDULE, "other/s", "'runsAs':'2'");

    assertThat(planOfFile("principals:", true).lines())
        .containsExactly(
            "disable principal owner",
            "  ! schedule other/s runs as this principal.",
            "disable principal former");
  }

  @Test
  void pruneIgnoresWhatRestanteCreatesForItself() {
    has(Kind.PRINCIPAL, "applications", "'principalId':'1'");
    has(Kind.QUEUE, "main/restante~delayed-events", "");

    assertThat(planOfFile("principals:", true).lines()).isEmpty();
    assertThat(plan("queues: ", true).lines()).isEmpty();
  }

  @Test
  void grantsAreRemovedOnlyWithPruneAndNeverFromTheCaller() {
    has(Kind.PRINCIPAL, "caller", GRANTS + ",'principalId':'me','subject':'mine'");
    has(Kind.PRINCIPAL, "other", GRANTS + ",'principalId':'2'");
    String file = "principals: {caller: {grants: [], subject: new}, other: {grants: []}}";

    assertThat(planOfFile(file, false).lines()).isEmpty();
    assertThat(planOfFile(file, true).lines())
        .containsExactly(
            "change principal other",
            "  - grants: {capability: admin, domain: main, resource: \"*\"}");
    assertThat(planOfFile(file, true).notes()).singleElement().asString().contains("is your own");
  }

  @Test
  void principalThatIsBeingErasedIsNeitherPrunedNorChanged() {
    has(Kind.PRINCIPAL, "ann", "'principalId':'1','disabledAt':'now','erasingSince':'now'");

    assertThat(planOfFile("principals:", true).lines()).isEmpty();
    assertThat(planOfFile("principals: {ann: {}}", false).lines())
        .anyMatch(line -> line.contains("! The principal is being erased"));
  }

  @Test
  void onlyCreationsOfOneKindThatDoNotNameEachOtherRunConcurrently() {
    has(Kind.QUEUE, "main/g", "'maxAttempts':1");
    has(Kind.QUEUE, "main/h", "'maxAttempts':1");

    Plan plan =
        plan(
            "queues: {a: {deadLetterQueue: c}, b: , c: , d: , e: {expiryQueue: d}, f: ,"
                + " g: {maxAttempts: 2}, h: {maxAttempts: 2}, i: }, mailboxes: {j: , k: },"
                + " topics: {t: {groups: {l: , m: , n: {start: {group: l}}}}}",
            false);

    assertThat(ConcurrentChanges.of(plan.changes()))
        .map(part -> String.join("", part.stream().map(each -> each.address().name()).toList()))
        .containsExactly("ab", "cd", "ef", "g", "h", "i", "jk", "t", "lm", "n");
  }

  private void hasForwardingMailbox(int envelopes) {
    has(Kind.QUEUE, "main/q", "");
    has(Kind.MAILBOX, "main/m", "'retention':'UNTIL_FINALIZED','pendingCount':" + envelopes);
    has(Kind.MAILBOX_FORWARD, "main/m", "'queue':'q','deviceNames':false,'runsAs':'2'");
  }

  private void has(Kind kind, String path, String fields) {
    Address address = Address.of(kind, path.split("/", -1));
    server.put(
        address,
        ExistingResource.of(address, JsonObject.parse('{' + fields.replace('\'', '"') + '}')));
  }

  private Plan plan(String sections, boolean prune) {
    return planOfFile("domains: {main: {" + sections + "}}", prune);
  }

  private Plan planOfFile(String file, boolean prune) {
    return new Plan(
        DefinitionReaderTest.read(file),
        new Snapshot(server, "me"),
        Orphans.NONE,
        new Plan.Mode(prune, false));
  }
}
