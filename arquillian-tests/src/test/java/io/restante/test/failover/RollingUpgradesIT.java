package io.restante.test.failover;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.decision.Host;
import io.restante.test.decision.Ledger;
import io.restante.test.decision.ShopDatabase;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * This build migrates the schema of a release on Galera, while a node of this release is under full
 * load. That node has a driver which does not notice each abort, so the migrations must cause none.
 * Then this build takes over the load, and replaces the release.
 */
@OnOwnServer
@Isolated
@Tag("system")
class RollingUpgradesIT {
  private static final int EARLIER = 0;
  private static final int LATER = 1;
  private static final int ROUNDS = Integer.getInteger("restante.test.upgrades", Soak.size(1, 10));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  private static Page page;
  private static GaleraCluster galera;
  private static OwnServer own;

  @BeforeAll
  static void start() throws IOException, SQLException {
    page = new Page();
    galera = new GaleraCluster(page, directory);
    own =
        OwnServer.builder()
            .nodes(2)
            .databaseUrl(same -> galera.url())
            .change(
                EARLIER,
                node ->
                    node.alsoConfiguredBy("back-to-release-4")
                        .alsoConfiguredBy("test-plain-driver"))
            .build();
    galera.startSingleServer(own.database().password());
    Files.createDirectories(own.keyFile().getParent());
    Files.copy(Baseline.FORMAT_2.file("keys.json"), own.keyFile());
    Files.setPosixFilePermissions(own.keyFile(), PosixFilePermissions.fromString("rw-------"));
    own.node(EARLIER).start();
    own.node(LATER).start().awaitReady();
    own.node(EARLIER).awaitReady();
    galera.switchGaleraOn();
  }

  @AfterAll
  static void stop() {
    if (own != null) {
      own.close();
    }
    galera.close();
  }

  @ParameterizedTest
  @CsvSource({
    "4842a87, 015",
    "448516b9, 024",
    "915ec8f3, 029",
    "bc8a6412, 034",
    "e6e9647f, 040",
    "92a6bbc2, 044"
  })
  void noAnsweredWriteIsLost(String commit, String lastMigration) throws Exception {
    Path release = ReleasedBuild.ear(new Baseline(commit));
    for (int round = 1; round <= ROUNDS; round++) {
      install(release, lastMigration);
      System.out.printf("Upgrade %d from %s: %d steps%n", round, commit, upgrade());
    }
  }

  @Test
  void beansWithAnXaDatasourceLoseNothingAndThenCommitOnce() throws Exception {
    install(ReleasedBuild.ear(new Baseline("915ec8f3")), "029");
    try (ShopDatabase postgres = ShopDatabase.postgres(true);
        Host earlier = Host.of(own, EARLIER);
        Host later = Host.of(own, LATER)) {
      postgres.execute(Ledger.table("postgresql"));
      RestQueue source = Ledger.queue(earlier, Map.of("maxAttempts", 1_000, "maxLeaseSeconds", 10));
      RestQueue replies = Ledger.queue(earlier, Map.of());
      for (Host host : List.of(earlier, later)) {
        postgres.addTo(host, "ShopXa");
        new Ledger(host, Map.of(source.name(), 4));
      }
      String enable = "/admin/features/prepared-commits/enable";
      List<String> texts = new ArrayList<>();
      List<Runnable> steps =
          List.of(
              () -> own.deploy(LATER, Installation.THIS_BUILD),
              () -> {
                later.admin().post(enable, null).expect(503);
                awaitPath(later, source, "TWO_PHASES");
              },
              () -> {
                own.undeploy(EARLIER);
                own.deploy(EARLIER, Installation.THIS_BUILD);
              },
              () -> patiently().until(() -> later.admin().post(enable, null).status() == 204),
              () ->
                  List.of(earlier, later)
                      .forEach(host -> awaitPath(host, source, "OWN_DATASOURCE")));

      for (Runnable step : steps) {
        while (source.counter("storedMessages") < 1_200) {
          List<String> more =
              IntStream.range(texts.size(), texts.size() + 100)
                  .mapToObj("m%05d"::formatted)
                  .toList();
          Ledger.enqueue(source, more, text -> Ledger.step("ShopXa", replies, text) + ";work 100");
          texts.addAll(more);
        }
        step.run();
      }

      Ledger.awaitEmpty(source);
      assertThat(postgres.rows("m").stream().sorted().toList()).isEqualTo(texts);
      assertThat(Ledger.take(replies).stream().sorted().toList()).isEqualTo(texts);
    }
  }

  private static void awaitPath(Host host, RestQueue source, String path) {
    patiently().until(() -> host.bean(source.name()).path("lastCommit").asText().equals(path));
  }

  /** The first release cannot create its schema on Galera, so one session leaves the cluster. */
  private static void install(Path release, String lastMigration) throws IOException, SQLException {
    for (int node : List.of(EARLIER, LATER)) {
      own.undeploy(node);
      Files.deleteIfExists(own.node(node).dataDirectory().resolve("restante-beat"));
    }
    GaleraServer server = galera.servers().get(0);
    server.execute("DROP DATABASE restante");
    server.execute("CREATE DATABASE restante CHARACTER SET utf8mb4");
    Flyway.configure()
        .dataSource(server.dataSource("restante"))
        .initSql("SET SESSION wsrep_on = OFF")
        .target(lastMigration)
        .load()
        .migrate();
    server.execute(page.block("An existing database", 0));
    own.deploy(EARLIER, release);
  }

  private static long upgrade() throws IOException {
    try (Relay balancer = new Relay()) {
      balancer.redirect(own.node(EARLIER).httpPort());
      RestClient entrance =
          RestClient.at(URI.create("http://" + balancer.address() + "/restante/v1"))
              .withToken(own.adminToken());
      Book batches = new BatchBook(TestDomain.newDomain(own.admin(EARLIER)));
      try (Books books = new Books(own, List.of(entrance), batches)) {
        books.withoutPauses();
        books.start();
        books.awaitProgress();

        own.deploy(LATER, Installation.THIS_BUILD);
        books.awaitProgress();

        balancer.redirect(own.node(LATER).httpPort());
        balancer.cut();
        books.awaitProgress();
        books.slowlyDuring(
            () -> {
              own.undeploy(EARLIER);
              own.deploy(EARLIER, Installation.THIS_BUILD);
            });

        books.verify();
        return books.steps();
      }
    }
  }
}
