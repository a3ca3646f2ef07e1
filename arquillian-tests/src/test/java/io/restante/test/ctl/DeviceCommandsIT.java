package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for devices, and definitions beside enrolled devices. */
@Tag("slow")
class DeviceCommandsIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final String phone = TestDomain.unique("phone");
  @TempDir Path directory;
  private Ctl ctl;

  @BeforeEach
  void connect() {
    ctl = Ctl.of(domain, directory);
  }

  @Test
  void deviceIsEnrolledFoundAndErasedWithOnlyTheGrantsForDevices() {
    TestPrincipal service = domain.principal();
    for (String verb : List.of("enrol", "bind", "erase")) {
      ctl.ok("grant add " + service.id() + " device:" + verb + "=mailboxes/*");
    }
    Ctl signUp = ctl.with("RESTANTE_TOKEN", service.token());
    String subject = TestDomain.unique("auth0|Zoë +&");
    String enrol = "device enrol p1 --issue-token --set maxPendingBytes=1MiB";

    String token = signUp.ok(enrol, "--subject", subject, "--submit-to", "bob, p*,").strip();

    Ctl device = ctl.with("RESTANTE_TOKEN", token);
    device.ok("send mailboxes/p1 hello --no-wake");
    JsonNode found = ctl.with("RESTANTE_DOMAIN", "main").json("device show", "--subject", subject);
    assertThat(found.at("/mailbox/maxPendingBytes").asInt()).isEqualTo(1 << 20);
    assertThat(found.path("submitTo").toString()).isEqualTo("[\"bob\",\"p*\"]");
    Ctl.Result repeat = signUp.run(enrol, "--submit-to", "").expect(5);
    assertThat(repeat.out()).isEmpty();
    assertThat(repeat.err()).contains("Warning: ", "enrolled before", "token issue");
    assertThat(signUp.ok("device show p1")).containsPattern("pendingCount +1").contains("[]");

    assertThat(signUp.ok("device erase p1 --yes --wait --timeout 120")).startsWith("Erased");
    assertThat(device.run("receive mailboxes/p1").expect(4).err()).contains("UNAUTHENTICATED");
    ctl.run("device show --subject", subject).expect(4);
    signUp.ok(enrol);
  }

  @Test
  void manyDevicesAreErasedInBatchesAndUnknownNamesAreReported() {
    List<String> names = IntStream.range(0, 101).mapToObj(i -> "d" + i).toList();
    var items = names.stream().skip(1).map(name -> Map.of("name", name)).toList();
    domain
        .admin()
        .post("/domains/" + domain.domain() + "/devices", Map.of("items", items))
        .expect(200);
    ctl.ok("device enrol stays");
    String erase = "device erase " + String.join(" ", names);
    assertThat(ctl.run(erase).expect(2).err()).contains("101 devices", "--yes");

    Ctl.Result result = ctl.run(erase + " --yes --wait --timeout 120").expect(5);

    assertThat(result.out()).startsWith("Erased 100 devices.");
    assertThat(result.err()).containsPattern("There is no device .*d0");
    assertThat(names("list devices")).containsExactly("stays");
  }

  @Test
  void otherPrincipalIsFoundBySubjectAndErased() {
    ctl.ok("create principal " + phone + " --set subject=" + phone);

    assertThat(ctl.json("list principals --subject " + phone).findValuesAsText("name"))
        .containsExactly(phone);
    assertThat(ctl.run("device show --subject " + phone).expect(4).err())
        .contains("show principal " + phone);
    ctl.ok("delete principal " + phone + " --erase --yes");
    assertThat(ctl.json("list principals --prefix " + phone).path("principals"))
        .allMatch(principal -> principal.has("erasingSince"));
  }

  @Test
  void deletionOfAMailboxNamesWhatFailsAndTheDeviceStaysInTheList() {
    ctl.ok("device enrol alice");
    ctl.ok("device enrol bob --submit-to alice");
    assertThat(ctl.json("list senders bob --sender alice").path("senders")).isEmpty();
    Map<String, ?> send = Map.of("mailbox", "alice", "body", "eA==");
    domain
        .admin()
        .put(
            "/domains/" + domain.domain() + "/schedules/nightly",
            Map.of("at", "2100-01-01T00:00:00Z", "send", send))
        .expect(201);

    assertThat(ctl.run("delete mailbox alice --yes").expect(0).err())
        .contains("The schedule of schedules/nightly", "The grant mailbox:submit of device:")
        .doesNotContain("mailbox:receive");

    assertThat(ctl.json("list devices").findValuesAsText("state"))
        .containsExactly("NO_MAILBOX", "ACTIVE");
  }

  /** A pause keeps the erasure from finishing. */
  @Test
  void listsShowAnErasureInProgress() {
    ctl.ok("device enrol leaves");
    ctl.ok("device enrol stays");
    Dispatch.pause(domain.admin());
    try {
      ctl.ok("device erase leaves --yes");
      String since = ctl.json("device show leaves").required("erasingSince").asText();

      assertThat(ctl.ok("list devices").lines())
          .satisfiesExactly(
              heading -> assertThat(heading).endsWith("ERASING"),
              leaves -> assertThat(leaves).startsWith("leaves").endsWith(since),
              stays -> assertThat(stays).startsWith("stays").endsWith("-"));
      assertThat(ctl.ok("list principals --prefix device:" + domain.domain() + ":leaves").lines())
          .satisfiesExactly(
              heading -> assertThat(heading).endsWith("ERASING"),
              leaves -> assertThat(leaves).endsWith(since));
    } finally {
      Dispatch.resume(domain.admin());
    }
  }

  @Test
  void staleDevicesAreListedAcrossPagesWithoutOtherMailboxes() {
    ctl.ok("create mailbox a-plain");
    var items = IntStream.range(100, 200).mapToObj(i -> Map.of("name", "d" + i)).toList();
    domain
        .admin()
        .post("/domains/" + domain.domain() + "/devices", Map.of("items", items))
        .expect(200);
    Rows.change(
        "UPDATE mailbox m JOIN domain d ON d.id = m.domain_id"
            + " SET m.created_at = m.created_at - INTERVAL 100 DAY WHERE d.name = ?",
        domain.domain());
    ctl.ok("device enrol new");

    assertThat(names("list devices")).hasSize(101).doesNotContain("a-plain");
    assertThat(names("list devices --seen-before 90d")).hasSize(100).doesNotContain("new");
    assertThat(names("list devices --seen-before 90d --limit 1")).containsExactly("d100");
    assertThat(names("list mailboxes --seen-before 90d --prefix a")).containsExactly("a-plain");
  }

  @Test
  void exportLeavesEnrolledDevicesOutAndPruneKeepsThem() {
    ctl.ok("device enrol " + phone);
    Ctl.Result export = ctl.run("export -d " + domain.domain()).expect(0);
    ctl.ok("create mailbox plain");

    ctl.reading(export.out()).ok("apply - --prune");

    assertThat(export.out()).doesNotContain(phone);
    assertThat(export.err()).contains("Enrolled devices");
    assertThat(names("list mailboxes")).containsExactly(phone);
    assertThat(ctl.reading("principals:").run("diff - --prune").out()).doesNotContain(phone);
  }

  @Test
  void exportAndDiffWithoutDevicesReadNoDevice() throws IOException {
    ctl.ok("device enrol " + phone);
    ctl.ok("create principal " + phone + " --set kind=DEVICE");
    String service = TestDomain.unique("sign-up");
    ctl.ok("create principal " + service + " --grant device:enrol=mailboxes/d-*");
    try (RecordingProxy proxy = new RecordingProxy(TestServer.baseUri())) {
      Ctl recorded = ctl.with("RESTANTE_URL", proxy.uri().toString());

      JsonNode exported =
          recorded.json("export --without mailboxes,devices").path("principals").path(service);
      recorded
          .reading("principals: {%s: %s}".formatted(service, exported))
          .ok("diff - --keep devices");

      assertThat(exported.findValuesAsText("capability")).containsExactly("device:enrol");
      assertThat(proxy.answers()).isNotEmpty().noneMatch(answer -> answer.contains(phone));
    }
    ctl.reading("principals: {" + phone + ": {kind: DEVICE}}").ok("diff - --keep devices");
  }

  @Test
  void itemOfAScheduleKeepsItsWakeFlag() {
    ctl.ok("device enrol p1");
    for (String wake : List.of("true", "false")) {
      String create = "create schedule " + wake + " --set cron=@yearly --set";
      String item = "send={mailbox: p1, body: aGk=, wake: " + wake + "}";
      ctl.ok(create, item);
      assertThat(ctl.ok(create, item)).contains("exists already");
    }

    String export = ctl.ok("export -d " + domain.domain());

    assertThat(export).containsOnlyOnce("wake: false");
    ctl.reading(export).ok("diff - --prune");
  }

  private List<String> names(String list) {
    return ctl.json(list).findValuesAsText("mailbox");
  }
}
