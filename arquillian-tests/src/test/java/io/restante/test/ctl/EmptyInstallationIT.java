package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.server.demo.Shop;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.start.Redeployment;
import io.restante.test.webhook.WebhookReceiver;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that concern a whole installation. The test empties the database of its server. */
@OnFaultServer
class EmptyInstallationIT {
  private static final String ALL_KINDS =
      """
      domains:
        main:
          queues:
            2024: {ordering: STRICT_PER_KEY, parkedHead: BLOCK, retryFactor: 1.5}
        shop:
          queues:
            no: {maxDeadLetterMessages: 9, protected: {fields: [/größe, /card], headers: [Pin]}}
            1.10: {ordering: STRICT_PER_KEY, forward: {domain: main, queue: 2024, prefix: shop.}}
          mailboxes:
            bob@example.org: {retention: UNTIL_FINALIZED, encrypted: false}
            ann: {defaultTtlSeconds: 3600, acknowledgements: FINALIZED}
          topics:
            prices:
              filterHeaders: [region]
              latestPerKey: true
              protected: {fields: [/cost]}
              groups:
                billing: {filter: {types: ["*", price.*], headers: {region: ["a: b", eu]}}}
                all: {start: END, parkedHead: PAUSE}
          collections:
            stock: {ttlSeconds: 60, protected: {fields: [/cost]}}
          schedules:
            nightly:
              cron: "*/5 2 * * MON#1"
              timeZone: Europe/Berlin
              until: 2099-01-01 01:00:00+01
              send: {queue: 1.10, payload: 1}
            once: {at: 2099-01-01T00:00:00Z, send: {mailbox: ann, body: aGk=}}
            weekly: {every: P1W, catchUp: 3, send: {topic: prices, type: tick, payload: {}}}
      principals:
        till:
          kind: DEVICE
          subject: "idp|Jürgen \\"J\\""
          grants:
            - {domain: shop, capability: "queue:enqueue", resource: queues/*}
            - {domain: "*", capability: "topic:read", resource: "*"}
        operator:
          kind: OPERATOR
          grants: [{domain: "*", capability: admin, resource: "*"}]
      """;

  private final OwnServer own = FaultServer.running();
  @TempDir Path directory;

  @Test
  void exportAppliedToAnEmptyInstallationGivesTheSameExport() throws SQLException {
    Ctl ctl = Ctl.at(own.baseUri(0), own.adminToken(), directory);
    empty();
    ctl.reading(ALL_KINDS).ok("apply -");
    String first = ctl.ok("export");
    assertThat(first)
        .contains(
            "\"2024\":", "\"no\":", "forward:", "ann:", "billing:", "/größe", "/cost", "stock:")
        .contains("nightly:", "till:", "Jürgen", "capability: topic:read", "- \"a: b\"")
        .contains("payload: 1", "aGk=")
        .doesNotContain("administrator-");
    String bare = ctl.ok("export --without-items");
    empty();

    assertThat(ctl.reading(bare).run("apply -").expect(2).err()).contains("has 3 errors");
    assertThat(ctl.json("list domains").findValuesAsText("domain")).containsExactly("main");
    // The topic has protected parts, which admin may not read.
    assertThat(ctl.reading(first).run("apply -").expect(2).err()).contains("weekly", "has 1 error");
    ctl.reading(
            first.replaceAll("send:\n( +)topic:", "send:\n$1payload: {}\n$1type: tick\n$1topic:"))
        .ok("apply -");

    assertThat(ctl.ok("export")).isEqualTo(first);
    assertThat(ctl.reading(first).ok("apply - --prune")).isEqualTo("Made 0 changes.\n");
    assertThat(ctl.reading(bare).ok("apply - --prune")).isEqualTo("Made 0 changes.\n");
    assertThat(ctl.ok("export")).isEqualTo(first);
    pruneKeepsTheCallerAndTheFirstAdministrator(ctl);
    restoredRaisesAllResourcesAndKeepsAPause(ctl);

    // Later tests share this server, and expect no second administrator and no work of others.
    ctl.reading("{principals: , domains: {shop: {queues: , schedules: }}}").ok("apply - --prune");
    assertThat(ctl.ok("export")).doesNotContain("operator:", "forward:", "send:");
  }

  @Test
  void demoWithPushesMovesToAnEmptyInstallation() throws SQLException {
    Ctl ctl = Ctl.at(own.baseUri(0), own.adminToken(), directory).with("RESTANTE_DOMAIN", "shop");
    String variable = "PUSH_SHOP_SHIPPING_AUTHORIZATION";
    empty();
    new Shop(own.baseUri(0), own.adminToken(), "shop", Instant::now).step();
    try (WebhookReceiver endpoint = WebhookReceiver.start();
        LiveSettings settings = own.settings(0)) {
      settings.set("restante.push.allowed-hosts", "127.0.0.1").apply();
      String secret =
          ctl.reading("Authorization: Bearer hidden")
              .ok("push set shipping --headers - --concurrency 3", endpoint.url("/ship"));
      ctl.ok("push set topics/prices/groups/search --body payload", endpoint.url("/?key=hidden"));
      Ctl.Result export = ctl.run("export").expect(0);
      assertThat(export.out())
          .contains("push:", "nightly-report:", "report: sales", "env: " + variable)
          .doesNotContain("hidden", secret.strip(), "rst_");
      empty();

      Ctl file = ctl.reading(export.out());
      assertThat(file.run("apply -").expect(2).err()).contains(variable, "Nothing was changed.");
      file.with(variable, "Bearer moved")
          .with("PUSH_SHOP_PRICES_SEARCH_URL", endpoint.url("/?key=moved"))
          .ok("apply -");

      assertThat(ctl.ok("export")).isEqualTo(export.out());
      assertThat(file.ok("diff - --prune")).isEqualTo("No differences.\n");
      ctl.ok("send shipping 1 --id moved");
      await()
          .untilAsserted(
              () ->
                  assertThat(endpoint.callsTo("/ship"))
                      .anyMatch(call -> call.header("Authorization").equals("Bearer moved")));
      assertThat(ctl.reading("domains: {shop: {queues: }}").run("diff - --prune").out())
          .contains("delete push shop/shipping");
    } finally {
      // Later tests share this server, and expect no work of others.
      empty();
    }
  }

  private static void pruneKeepsTheCallerAndTheFirstAdministrator(Ctl administrator) {
    Ctl operator = administrator.with("RESTANTE_TOKEN", administrator.ok("token issue operator"));

    assertThat(
            operator
                .reading("principals: {operator: {grants: }, till: {grants: }}")
                .ok("apply - --prune"))
        .contains("- subject:", "- grants:", "Made 1 change.");
    assertThat(operator.reading("principals:").ok("apply - --prune").lines())
        .containsExactly("disable principal till", "Made 1 change.");

    operator.ok("keys");
    administrator.ok("keys");
  }

  private static void restoredRaisesAllResourcesAndKeepsAPause(Ctl ctl) {
    ctl.ok("pause installation");
    assertThat(ctl.run("restored").expect(2).err()).contains("--yes");

    JsonNode restored = ctl.json("restored --yes --skip 500");

    assertThat(restored.path("queues").asInt()).isEqualTo(3);
    assertThat(restored.at("/dispatch/state").asText()).isEqualTo("PAUSED");
    assertThat(ctl.ok("check")).contains("Checked 9 resources. Inconsistent: 0.");
    ctl.ok("resume installation");
    assertThat(ctl.ok("restored --yes")).contains("RUNNING");
  }

  private void empty() throws SQLException {
    Redeployment ear = Redeployment.on(own);
    try (ear;
        Connection connection = own.openDatabase();
        Statement statement = connection.createStatement()) {
      List<String> tables = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery("SHOW TABLES")) {
        while (rows.next()) {
          tables.add('`' + rows.getString(1) + '`');
        }
      }
      statement.execute("SET foreign_key_checks = 0");
      statement.execute("DROP TABLE " + String.join(", ", tables));
    }
  }
}
