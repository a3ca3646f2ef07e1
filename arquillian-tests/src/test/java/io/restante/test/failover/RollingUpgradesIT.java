package io.restante.test.failover;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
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
 * This build migrates the schema of release 8 on Galera, while a node of this release is under full
 * load. The database keeps older releases out, and release 8 too once the upgrade is complete.
 */
@OnOwnServer
@Isolated
@Tag("system")
class RollingUpgradesIT {
  private static final int EARLIER = 0;
  private static final int LATER = 1;
  private static final String COMPLETE = "/admin/upgrade/complete";
  private static final String TOO_OLD = "this_build_is_too_old_for_the_database";
  private static final String LAST_MIGRATION =
      "SELECT MAX(version) FROM restante.flyway_schema_history";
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
    own = OwnServer.builder().nodes(2).databaseUrl(same -> galera.url()).build();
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

  @Test
  void release8IsUpgradedAndGoesBackUntilTheUpgradeIsComplete() throws Exception {
    Path release = ReleasedBuild.ear(Baseline.PREVIOUS);
    for (int round = 1; round <= ROUNDS; round++) {
      install(release, "057");
      System.out.printf("Upgrade %d: %d steps%n", round, upgradeAndGoBack(release));
    }

    own.undeploy(EARLIER);
    own.admin(LATER).post(COMPLETE, null).expect(204);

    requireRefused(release, "This database needs Restante 0.9.0 or later");
    execute("INSERT INTO restante.admitted_build (last_migration, version) VALUES (999, '9.0.0')");
    own.undeploy(LATER);
    execute("DELETE FROM restante.admitted_build WHERE last_migration < 999");
    requireRefused(Installation.THIS_BUILD, "This database needs Restante 9.0.0 or later");
  }

  @ParameterizedTest
  @CsvSource({"448516b9, 024", "92a6bbc2, 044"})
  void olderReleaseStopsFirstAndCannotStartAgain(String commit, String lastMigration)
      throws Exception {
    Path release = ReleasedBuild.ear(new Baseline(commit));
    install(release, lastMigration);
    RestQueue queue = RestQueue.named(own.admin(EARLIER), "main", "orders");
    queue.put(Map.of()).expect(201);
    Path log = own.node(LATER).serverLog();
    int logged = Files.readString(log).length();

    CompletableFuture<Void> start =
        CompletableFuture.runAsync(() -> own.deploy(LATER, Installation.THIS_BUILD));

    patiently()
        .until(
            () -> Files.readString(log).substring(logged),
            text -> text.contains("still run: " + own.node(EARLIER).node() + "."));
    queue.enqueue("stored").expect(201);
    assertThat(galera.servers().get(0).value(LAST_MIGRATION)).isEqualTo(lastMigration);

    own.undeploy(EARLIER);
    start.join();

    assertThat(RestQueue.named(own.admin(LATER), "main", "orders").drain())
        .containsExactly("stored");
    requireRefused(release, TOO_OLD);
  }

  @Test
  void beansWithAnXaDatasourceLoseNothingInAnUpgrade() throws Exception {
    install(ReleasedBuild.ear(Baseline.PREVIOUS), "057");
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
      List<String> texts = new ArrayList<>();
      List<Runnable> steps =
          List.of(
              () -> awaitPath(earlier, source, "OWN_DATASOURCE"),
              () -> own.deploy(LATER, Installation.THIS_BUILD),
              () ->
                  List.of(earlier, later)
                      .forEach(host -> awaitPath(host, source, "OWN_DATASOURCE")),
              () -> {
                own.undeploy(EARLIER);
                own.deploy(EARLIER, Installation.THIS_BUILD);
              });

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

  /** A build either fails its deployment, or waits without serving. */
  private static void requireRefused(Path ear, String cause) throws IOException {
    Path log = own.node(EARLIER).serverLog();
    int logged = Files.readString(log).length();

    if (catchThrowable(() -> own.deployWithoutWaiting(EARLIER, ear)) == null) {
      own.admin(EARLIER).get("/domains").expect(503);
    }

    patiently().until(() -> Files.readString(log).substring(logged).contains(cause));
    own.undeploy(EARLIER);
    assertThat(Files.readString(log).substring(logged)).doesNotContain(" started on ");
  }

  private static void execute(String sql) throws SQLException {
    galera.servers().get(0).execute(sql);
  }

  /** Flyway alone cannot create the schema on Galera, so its session leaves the cluster. */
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

  private static long upgradeAndGoBack(Path release) throws IOException {
    List<String> refused = new CopyOnWriteArrayList<>();
    try (Relay balancer = new Relay()) {
      balancer.redirect(own.node(EARLIER).httpPort());
      RestClient entrance =
          RestClient.at(URI.create("http://" + balancer.address() + "/restante/v1"))
              .withToken(own.adminToken())
              .observedBy(
                  call -> {
                    if (call.reply().status() >= 500) {
                      refused.add(call.reply().toString());
                    }
                  });
      Book batches = new BatchBook(TestDomain.newDomain(own.admin(EARLIER)));
      try (Books books = new Books(own, List.of(entrance), batches)) {
        books.withoutPauses();
        books.start();
        books.awaitProgress();

        own.deploy(LATER, Installation.THIS_BUILD);
        books.awaitProgress();
        own.admin(LATER).post(COMPLETE, null).expect(503);

        balancer.redirect(own.node(LATER).httpPort());
        balancer.cut();
        books.awaitProgress();
        books.slowlyDuring(
            () -> {
              own.undeploy(EARLIER);
              own.deploy(EARLIER, Installation.THIS_BUILD);
              own.undeploy(EARLIER);
              own.deploy(EARLIER, release);
            });

        balancer.redirect(own.node(EARLIER).httpPort());
        balancer.cut();
        books.awaitProgress();

        books.verify();
        assertThat(refused).isEmpty();
        return books.steps();
      }
    }
  }
}
