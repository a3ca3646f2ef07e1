package io.restante.test.failover;

import io.restante.test.decision.Broker;
import io.restante.test.decision.ShopDatabase;
import io.restante.test.decision.XaBooks;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Restante's database fails over while transactions commit beside XA resources. */
@OnOwnServer
@Isolated
@Tag("system")
class XaOnGaleraIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Test
  void probeOnAnotherServerDecides() throws IOException, SQLException {
    try (GaleraCluster galera = new GaleraCluster(new Page(), directory);
        Relay relay = new Relay();
        ShopDatabase postgres = ShopDatabase.postgres(true);
        ShopDatabase mariadb = ShopDatabase.mariadb(directory.resolve("shop"));
        OwnServer own =
            Broker.server()
                .databaseUrl(same -> galera.url().replaceFirst("//[^/]+", "//" + relay.address()))
                .build()) {
      int proxy = URI.create(galera.url().replace("jdbc:", "")).getPort();
      relay.redirect(proxy);
      String password = own.database().password();
      galera.startSingleServer(password);
      own.node(0).start().awaitReady();
      galera.switchGaleraOn();
      galera.addServers();
      XaBooks books =
          new XaBooks(
              own,
              postgres,
              mariadb,
              () -> DriverManager.getConnection(galera.url(), "restante", password));

      // The old writer lives on, and gets the commits after the probes on the new one.
      books.commitUntil(relay, "COMMIT", false, XaBooks.transactions());
      relay.redirect(galera.standby().port());
      relay.abandonHeld();
      books.assertReported(false);
      relay.endHeld(true);
      relay.redirect(proxy);
      books.assertStored(false);

      relay.cut();
      books.commitUntil(relay, "COMMIT", true, XaBooks.transactions());
      galera.writer().close();
      relay.endHeld(false);
      books.assertReported(true);
      books.assertStored(true);
    }
  }
}
