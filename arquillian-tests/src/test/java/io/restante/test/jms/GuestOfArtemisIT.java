package io.restante.test.jms;

import io.restante.test.harness.TestServer;
import io.restante.test.jms.portable.ApartOnArtemis;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

/** The Artemis of WildFly, which shows what applications are used to. */
@Tag("slow")
class GuestOfArtemisIT extends GuestContract {
  @Override
  Guest deploy() {
    return new Guest(TestServer.management(), TestServer.rootUri(), ApartOnArtemis.class);
  }

  @Override
  Connection database() throws SQLException {
    return TestServer.openDatabase();
  }

  @Override
  int pool() {
    return 64;
  }
}
