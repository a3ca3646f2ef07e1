package io.restante.test.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.privacy.Erasures;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("thorough")
class PreconditionsIT extends RacingChangesContract {

  private final RestClient admin = RestClient.admin();

  @Override
  RestClient admin(int index) {
    return admin;
  }

  @Override
  int rounds() {
    return 3;
  }

  @ParameterizedTest
  @EnumSource
  void outdatedRequestChangesNothing(SettingsKind kind) {
    TestDomain domain = SettingsKind.withParents(TestDomain.newDomain());
    String path = kind.path(domain);
    RestClient outdated = ifMatch(put(admin, kind, domain, 1).expect(201));
    Reply changed = put(admin, kind, domain, 2).expect(200);

    requireConflict(put(outdated, kind, domain, 3));
    requireConflict(put(admin.with("If-None-Match", "*"), kind, domain, 3));
    requireConflict(outdated.delete(path));

    String etag = changed.text("etag");
    assertThat(admin.get(path).header("ETag")).contains('"' + etag + '"');
    if (kind.list(domain) != null) {
      assertThat(admin.get(kind.list(domain)).json().findValuesAsText("etag")).contains(etag);
    }
    ifMatch(changed).delete(path).expect(deleted(kind));
  }

  @ParameterizedTest
  @EnumSource
  void requestForADeletedResourceNeitherCreatesItNorReachesItsSuccessor(SettingsKind kind) {
    TestDomain domain = SettingsKind.withParents(TestDomain.newDomain());
    String path = kind.path(domain);
    RestClient outdated = ifMatch(put(admin, kind, domain, 1).expect(201));
    admin.delete(path).expect(deleted(kind));
    if (kind == SettingsKind.DEVICE) {
      Erasures.awaitEnd(admin, path);
    }

    requireConflict(put(outdated, kind, domain, 1));
    requireConflict(outdated.delete(path));
    Reply successor = put(admin, kind, domain, 1).expect(201);

    requireConflict(put(outdated, kind, domain, 2));
    requireConflict(outdated.delete(path));
    ifMatch(successor).delete(path).expect(deleted(kind));
  }

  @Test
  void scheduleAlsoTakesItsRevisionForADeletion() {
    TestDomain domain = SettingsKind.withParents(TestDomain.newDomain());
    String path = SettingsKind.SCHEDULE.path(domain);
    put(admin, SettingsKind.SCHEDULE, domain, 1).expect(201);
    put(admin, SettingsKind.SCHEDULE, domain, 2).expect(200);

    requireConflict(admin.with("If-Match", "\"1\"").delete(path));
    admin.with("If-Match", "\"2\"").delete(path).expect(204);
  }

  @Test
  void runOfAScheduleChecksAnEtagAndRefusesARevision() {
    TestDomain domain = SettingsKind.withParents(TestDomain.newDomain());
    String run = SettingsKind.SCHEDULE.path(domain) + "/run";
    Reply outdated = put(admin, SettingsKind.SCHEDULE, domain, 1).expect(201);
    Reply current = put(admin, SettingsKind.SCHEDULE, domain, 2).expect(200);

    requireConflict(ifMatch(outdated).post(run, null));
    ifMatch(current).post(run, null).expect(201);
    Refusals.requireInvalid(admin.with("If-Match", "\"1\"").post(run, null), "If-Match");
  }

  @ParameterizedTest
  @ValueSource(strings = {"If-Match", "If-None-Match", "If-Unmodified-Since"})
  void writeRefusesAPreconditionThatItDoesNotCheck(String header) {
    String domain = "/domains/" + TestDomain.newDomain().domain();
    admin.put(domain + "/devices/a", "{}").expect(201);

    Refusals.requireInvalid(
        admin.with(header, "*").post(domain + "/device-erasures", Map.of("names", List.of("a"))),
        header);

    assertThat(
            admin.with(header, "*").get(domain + "/devices/a").expect(200).json().has("disabledAt"))
        .isFalse();
  }

  @Test
  void domainIsOnlyCreatedOnRequest() {
    String path = "/domains/" + TestDomain.unique("domain");
    RestClient creating = admin.with("If-None-Match", "*");

    requireConflict(admin.with("If-Match", "*").put(path, "{}"));
    creating.put(path, "{}").expect(201);
    requireConflict(creating.put(path, "{}"));
  }

  @Test
  void enrolmentOfATakenNameIssuesNoTokenAndKeepsTheGrants() {
    String path = SettingsKind.DEVICE.path(TestDomain.newDomain());
    Reply device = admin.put(path, "{\"submitTo\":[\"b\"]}").expect(201);

    requireConflict(
        admin.with("If-None-Match", "*").put(path, "{\"submitTo\":[],\"issueToken\":true}"));

    assertThat(admin.get(path).json().path("submitTo")).hasToString("[\"b\"]");
    assertThat(admin.get("/principals/" + device.text("principalId") + "/tokens").text())
        .isEqualTo("{\"tokens\":[]}");
  }

  @Test
  void outdatedRequestKeepsTheSubjectOfAPrincipal() {
    String path = "/principals/" + TestDomain.newDomain().principal().id();
    RestClient outdated = ifMatch(admin.get(path));
    Reply changed = outdated.put(path + "/subject", newSubject()).expect(200);

    requireConflict(outdated.put(path + "/subject", newSubject()));
    requireConflict(outdated.delete(path + "/subject"));

    ifMatch(changed).delete(path + "/subject").expect(204);
  }

  @Test
  void messagesAndAPauseKeepTheTagAndAProtectionChangesIt() {
    RestQueue queue = RestQueue.in(TestDomain.newDomain(), Map.of());
    RestClient seen = ifMatch(admin.get(queue.path()));
    queue.enqueue("m").expect(201);
    admin.post(queue.path() + "/pause", "{}").expect(200);

    seen.put(queue.path(), "{\"protected\":{\"fields\":[\"/card\"]}}").expect(200);

    requireConflict(seen.put(queue.path(), "{}"));
  }

  @Test
  void tagMayHaveTheFormsOfProxiesAndShells() {
    String path = RestQueue.in(TestDomain.newDomain(), Map.of()).path();
    String etag = admin.get(path).text("etag");

    for (String form : new String[] {"%s", "W/\"%s\"", "\"%s-gzip\"", "*"}) {
      admin.with("If-Match", form.replace("%s", etag)).put(path, "{}").expect(200);
    }
    requireConflict(admin.with("If-Match", "*").put(path + "-absent", "{}"));
    Refusals.requireInvalid(admin.with("If-Match", "\"\"").put(path, "{}"), "If-Match");
    Refusals.requireInvalid(admin.with("If-None-Match", etag).put(path, "{}"), "If-None-Match");
  }

  @Test
  void retryGetsTheFirstResponseAndItsKeyAllowsNoOtherPrecondition() {
    String path = RestQueue.in(TestDomain.newDomain(), Map.of()).path();
    RestClient seen = ifMatch(admin.get(path)).withKey("k");
    Reply first = seen.put(path, "{\"maxAttempts\":2}").expect(200);

    assertThat(seen.put(path, "{\"maxAttempts\":2}").text()).isEqualTo(first.text());
    Refusals.require(
        ifMatch(first).withKey("k").put(path, "{\"maxAttempts\":2}"),
        422,
        "IDEMPOTENCY_KEY_REUSED");
  }

  private Reply put(RestClient caller, SettingsKind kind, TestDomain domain, int number) {
    return caller.put(kind.path(domain), kind.settings(domain, number, receiver.url("/")));
  }

  private RestClient ifMatch(Reply seen) {
    return admin.with("If-Match", '"' + seen.json().path("etag").asText() + '"');
  }

  private static Map<String, String> newSubject() {
    return Map.of("subject", TestDomain.unique("subject"));
  }

  private static void requireConflict(Reply reply) {
    Refusals.require(reply, 409, "REVISION_CONFLICT");
  }
}
