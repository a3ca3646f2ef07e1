package io.restante.test.failover;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.access.IdentityProvider;
import io.restante.test.durability.Clients;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shards three domains over two installations, and moves one, as the page about sizing says. */
@OnOwnServer
@Tag("system")
class SeveralInstallationsIT {
  private static final String SECTION = "Several installations";
  private static final String MOVE = "Move a domain";

  @TempDir private Path directory;
  @AutoClose private final OwnServer first = OwnServer.start();
  @AutoClose private final OwnServer second = OwnServer.start();
  private Page page;

  @Test
  void domainMovesUnderLoadAndAStopOfOneInstallationLeavesTheOtherAlone() throws IOException {
    IdentityProvider provider = IdentityProvider.withoutServer(directory);
    provider.write();
    List.of(first, second).forEach(own -> provider.introduce(own.settings(0)));
    page = new Page("sizing.md").section(SECTION);
    page.replace("/etc/haproxy", directory.toString());
    page.replace("/run/haproxy/admin.sock", directory.resolve("admin.sock").toString());
    Files.writeString(directory.resolve("second-domains"), "stock\n");
    try (Balancer balancer = startBalancer();
        Tenant shop = new Tenant("shop", balancer.baseUri(), provider);
        Tenant stock = new Tenant("stock", balancer.baseUri(), provider);
        Tenant billing = new Tenant("billing", balancer.baseUri(), provider)) {
      shop.create(first.admin(0));
      billing.create(first.admin(0));
      stock.create(second.admin(0));
      for (OwnServer own : List.of(first, second)) {
        String token = provider.token("ec", own.equals(first) ? "shop-service" : "stock-service");
        patiently().until(() -> own.admin(0).withToken(token).get("/whoami").status() == 200);
      }
      List<Tenant> all = List.of(shop, stock, billing);
      all.forEach(Tenant::start);
      all.forEach(Tenant::awaitTraffic);

      move(billing);
      all.forEach(Tenant::awaitTraffic);
      stopTheFirstBeside(balancer, List.of(stock, billing));

      all.forEach(Tenant::awaitTraffic);
      all.forEach(Tenant::assertAllHasArrived);
      assertThat(page.unusedCommands()).isEmpty();
    }
  }

  private Balancer startBalancer() throws IOException {
    Page front = new Page();
    String configuration = front.original(Balancer.SECTION, 0);
    String backend =
        configuration
            .substring(configuration.indexOf("\nbackend nodes"))
            .replace("backend nodes", "backend second_nodes")
            .replaceAll("node\\d.example:8080", "127.0.0.1:" + second.node(0).httpPort());
    String lastRule = "  default_backend nodes\n";
    front.replace(lastRule, page.block(SECTION, 0) + lastRule);
    int port = first.node(0).httpPort();
    return new Balancer(front, directory, List.of(port, port), backend);
  }

  private void move(Tenant billing) {
    for (OwnServer own : List.of(first, second)) {
      run(
          "RESTANTE_TOKEN=%s restantectl context add %s --url %s"
              .formatted(own.adminToken(), own.equals(first) ? "first" : "second", own.baseUri(0)));
    }
    run(page.block(MOVE, 1));
    billing.admit(second.admin(0));
    introduceThePeer();
    billing.stopConsumer();
    billing.awaitSends();

    run(page.block(MOVE, 2));
    billing.awaitSends();
    billing.stopProducer();
    billing.awaitEnvelopes();
    RestQueue old = RestQueue.named(first.admin(0), "billing", billing.queue.queue());
    patiently().until(() -> old.counter("storedMessages") == 0);

    run(page.block(MOVE, 3));
    billing.startConsumer();
    billing.startProducer();
    run(page.block(MOVE, 4));

    first.admin(0).get(old.path()).expect(404);
    assertThat(directory.resolve("second-domains")).hasContent("stock\nbilling");
  }

  private void introduceThePeer() {
    TestPrincipal mover =
        TestDomain.newDomain(second.admin(0))
            .principal(new TestDomain.Grant("billing", "queue:enqueue", "queues/*"));
    first
        .settings(0)
        .set("restante.peer.second.url", second.baseUri(0).toString())
        .set("restante.peer.second.token", mover.token())
        .set("restante.peers", "second")
        .apply();
  }

  /** A client without retries shows that no request to the second installation fails. */
  private void stopTheFirstBeside(Balancer balancer, List<Tenant> others) {
    RestClient shared = RestClient.at(balancer.baseUri()).withToken(second.adminToken());
    try (Clients watcher = new Clients()) {
      watcher.repeat(() -> shared.get("/domains/stock/queues/invoices").expect(200));
      first.close();
      patiently().until(() -> shared.get("/domains/shop").status() == 503);
      others.forEach(Tenant::awaitTraffic);
      watcher.finish();
    }
    first.startMissing();
  }

  private void run(String commands) {
    Program.shell(
        """
        cd '%s'
        export RESTANTE_CONTEXTS_FILE=$PWD/contexts.json
        restantectl() { '%s/bin/java' -XX:TieredStopAtLevel=1 -jar '%s' "$@"; }
        %s
        %s
        """
            .formatted(
                directory,
                System.getProperty("java.home"),
                System.getProperty("restante.ctl"),
                page.block(MOVE, 0),
                commands));
  }
}
