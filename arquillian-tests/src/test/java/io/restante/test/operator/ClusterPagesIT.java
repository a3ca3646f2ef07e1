package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.decision.StuckCommit;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.Application;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import io.restante.test.transfer.peer.PeerSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The pages that show other nodes and other installations. */
class ClusterPagesIT extends BrowserCase {

  @Test
  void healthShowsASilentNodeBesideAReadyOneAndACommitInDoubt() {
    String silent = TestDomain.unique("node");
    String commit = StuckCommit.store();
    Rows.change(
        "INSERT INTO node (name, instance, version_instance, schema_version, encryption_key, seen_at)"
            + " SELECT ?, 'i1', 'i1', MAX(last_migration), 1, UTC_TIMESTAMP(3) - INTERVAL 1 HOUR"
            + " FROM admitted_build",
        silent);
    try {
      Application.patiently()
          .until(() -> domain.admin().get("/admin/commits").text().contains(commit));

      open("health").shows("All pass").shows("This node has no datasource java:/<b>Gone</b>.");

      assertThat(tab.row(silent)).containsText("Silent");
      assertThat(tab.page().locator("header")).containsText("2 nodes, 1 not ready");
      tab.inspect("truth-health-two-nodes");
    } finally {
      Rows.change("DELETE FROM node WHERE name = ?", silent);
      StuckCommit.delete();
    }
  }

  /** The shared server is its own peer. */
  @Test
  void forwardToAPeerIsCreatedAndShown() {
    TestDomain remote = TestDomain.newDomain();
    RestQueue target = RestQueue.named(remote, "orders");
    target.put(Map.of()).expect(201);
    RestQueue source = queue("outgoing", Map.of());
    source.enqueue("m1").expect(201);
    try (PeerSettings peer = PeerSettings.of(TestServer.settings(), TestServer.baseUri(), remote)) {
      open("forwards")
          .begin(tab.head(), "Create forward")
          .fill("Source queue", "outgoing")
          .fill("Target domain", remote.domain())
          .fill("Target queue", "orders")
          .more()
          .fill("Peer", peer.name())
          .confirm("Create forward");

      tab.shows(peer.name() + ": " + remote.domain() + "/orders").shows("Last accepted");
      tab.inspect("truth-forward-to-peer");
      assertThat(target.counter("storedMessages")).isEqualTo(1);
      domain.admin().delete(source.path() + "/forward").expect(204);
    }
  }
}
