package io.restante.test.failover;

import io.restante.test.decision.Host;
import io.restante.test.decision.Ledger;
import io.restante.test.decision.ProbeRace;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The application's database is a Galera cluster, and each node uses another server of it. So a
 * probe does not wait for an open transaction, but wins or loses its certification.
 */
@OnOwnServer
@Isolated
@Tag("system")
class DecisionsOnGaleraIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Test
  void probesRaceTheCommits() throws IOException, SQLException {
    try (GaleraCluster galera = new GaleraCluster(new Page(), directory);
        OwnServer own = OwnServer.builder().nodes(2).start()) {
      galera.startSingleServer("secret");
      galera.addShop();
      GaleraServer first = galera.servers().get(0);
      first.execute("CREATE TABLE shop.entry (id SERIAL PRIMARY KEY, text VARCHAR(200))");
      first.execute(Ledger.table("mariadb").replace("restante_decision", "shop.restante_decision"));
      first.execute("CREATE SEQUENCE restante.topic_transaction");
      galera.switchGaleraOn();
      galera.addServers();
      List<Host> hosts =
          IntStream.range(0, own.size())
              .mapToObj(
                  node ->
                      Host.of(own, node)
                          .datasource(
                              "Galera",
                              "jdbc:mariadb://127.0.0.1:%d/shop"
                                  .formatted(galera.servers().get(node).port()),
                              "restante",
                              "secret"))
              .toList();

      Callable<Connection> shop = first.dataSource("shop")::getConnection;
      ProbeRace.requireLossOfAHeldCommit(hosts.get(0), "Galera", shop);
      ProbeRace.run(hosts, "Galera", shop);
    }
  }
}
