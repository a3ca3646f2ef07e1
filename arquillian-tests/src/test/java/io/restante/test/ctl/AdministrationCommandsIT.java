package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that show and manage an installation. */
class AdministrationCommandsIT {
  private final TestDomain domain = TestDomain.newDomain();
  @TempDir Path directory;
  private Ctl ctl;

  @BeforeEach
  void connect() {
    ctl = Ctl.of(domain, directory);
  }

  @Test
  void statusShowsTheServerAndNodesOnlyToAdministrators() {
    assertThat(ctl.ok("status")).containsPattern("Dispatch +RUNNING").contains("NODE", "MESSAGES");

    JsonNode status = ctl.with("RESTANTE_TOKEN", domain.sender().token()).json("status");

    assertThat(status.at("/overview/totals/storedMessages").asInt(-1)).isZero();
    assertThat(status.has("nodes")).isFalse();
  }

  @Test
  void versionAndStatusShowTheBuildOfTheServer() {
    JsonNode server = domain.admin().get("/whoami").json();
    String commit = server.path("commit").asText("-");

    assertThat(ctl.ok("version")).containsPattern("server +\\S+ +" + commit);
    assertThat(ctl.json("version").at("/server/version")).isEqualTo(server.path("version"));
    assertThat(ctl.ok("status")).contains("COMMIT", commit);
  }

  @Test
  @Tag("slow")
  void eachKindIsCreatedListedShownAndDeleted() {
    Map<String, String> things = new LinkedHashMap<>();
    things.put("queue out", "");
    things.put("queue in", "");
    things.put("forward out", " --set queue=in");
    things.put("mailbox bob", " --set retention=UNTIL_FINALIZED");
    things.put("mailbox-forward bob", " --set queue=in");
    things.put("topic prices", "");
    things.put("group prices/billing", "");
    things.put("collection stock", "");
    things.put(
        "schedule nightly", " --set cron=@daily --set send={\"queue\":\"in\",\"payload\":1}");
    things.forEach((thing, settings) -> ctl.ok("create " + thing + settings));
    domain
        .admin()
        .with("If-None-Match", "*")
        .put("/domains/" + domain.domain() + "/sagas/s1", "{\"data\":1}")
        .expect(201);

    assertThat(ctl.ok("list sagas")).containsPattern("s1 +RUNNING");
    assertThat(ctl.ok("list domains")).contains(domain.domain());
    assertThat(ctl.json("list nodes").path("nodes")).isNotEmpty();
    List<String> newestFirst = new ArrayList<>(things.keySet());
    Collections.reverse(newestFirst);
    for (String thing : newestFirst) {
      String list = "list " + thing.replaceFirst(" .*", "");
      String name = "(?m)(^| )" + thing.replaceFirst(".*[ /]", "") + " ";
      assertThat(ctl.ok(list)).containsPattern(name);
      assertThat(ctl.ok("show " + thing)).isNotEmpty();
      assertThat(ctl.run("delete " + thing).expect(2).err()).contains("--yes");
      ctl.ok("delete " + thing + " --yes");
      assertThat(ctl.ok(list)).doesNotContainPattern(name);
    }
  }

  @Test
  void createChangesNothingAndDeleteNeedsForceForMessages() {
    ctl.ok("create queue orders --set maxAttempts=3");
    ctl.ok("send orders 1");

    assertThat(ctl.ok("create queue orders")).contains("exists already");
    assertThat(ctl.run("create queue orders --set maxAttempts=4").expect(4).err())
        .contains("3 -> 4");
    assertThat(ctl.run("delete queue orders --yes").expect(4).err()).startsWith("CONFLICT");
    assertThat(ctl.ok("delete queue orders --yes --force")).startsWith("Deleted");
  }

  @Test
  @Tag("slow")
  void listHasAllPages() {
    IntStream.range(100, 205)
        .parallel()
        .forEach(i -> domain.mailboxNamed("box-" + i).put(Map.of()).expect(201));

    assertThat(ctl.json("list mailboxes").findValuesAsText("mailbox"))
        .hasSize(105)
        .doesNotHaveDuplicates();
    assertThat(ctl.ok("list mailboxes --prefix box-2 --limit 3"))
        .hasLineCount(4)
        .contains("box-202");
  }

  @Test
  void issuedTokenWorksFromAFileUntilItIsRevoked() throws IOException {
    String name = TestDomain.unique("shop");
    ctl.ok("create queue orders");
    ctl.ok("create principal " + name + " --grant queue:enqueue=queues/orders");
    Files.writeString(directory.resolve("token"), ctl.ok("token issue " + name + " --label till"));

    ctl.ok("send orders 1 --token-file token");
    assertThat(ctl.run("keys --token-file token").expect(4).err()).startsWith("FORBIDDEN");
    assertThat(ctl.ok("list grants " + name)).contains("queue:enqueue");
    assertThat(ctl.ok("list principals --prefix " + name)).contains("APPLICATION");
    String id = ctl.json("list tokens " + name).at("/tokens/0/tokenId").asText();
    ctl.run("token revoke " + name, id).expect(2);
    ctl.ok("token revoke --yes " + name, id);

    assertThat(ctl.run("send orders 1 --token-file token").expect(4).err())
        .startsWith("UNAUTHENTICATED");
  }

  @Test
  void keysHasThePrimaryKey() {
    assertThat(ctl.ok("keys")).containsPattern("\\d+ +PRIMARY +false");
  }

  @Test
  void checkFindsWrongCountersAndRepairsThemOnlyWithTheOption() throws SQLException {
    String name = TestDomain.unique("queue");
    ctl.ok("create queue " + name);
    ctl.ok("create mailbox bob");
    String check = "check --domain " + domain.domain();
    try (Connection connection = TestServer.openDatabase();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "UPDATE queue_counter JOIN queue ON id = queue_id SET stored_messages = 3 WHERE name = '"
              + name
              + "'");
    }

    assertThat(ctl.run(check).expect(1).out())
        .contains(name, "Checked 2 resources. Inconsistent: 1.");
    assertThat(ctl.json(check + " queues --repair").at("/inconsistent/0/repaired").asBoolean())
        .isTrue();
    assertThat(ctl.ok(check)).contains("Inconsistent: 0.");
  }
}
