package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.JmsServer;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** With the optional script, the archives for Artemis use Restante. */
@OnJmsServer
class OnRestanteIT extends PortableApplicationsContract {
  private final OwnServer own = JmsServer.running();
  private final Management management = own.management(0);

  @AfterEach
  void disconnect() {
    management.close();
  }

  @Override
  Management management() {
    return management;
  }

  @Override
  URI root() {
    return own.rootUri(0);
  }

  @Override
  Connection database() throws SQLException {
    return own.openDatabase();
  }

  @Override
  void assertCarried(String queue, int messages) {
    assertThat(addedInArtemis(queue)).isZero();
    assertThat(
            own.admin(0)
                .get("/domains/main/queues/" + queue + "/messages")
                .expect(200)
                .json()
                .path("messages"))
        .hasSize(messages);
  }

  @Test
  @Override
  @SuppressWarnings("JUnitMethodInvoked") // The inherited test, with a setting.
  void beansOnDlqAndExpiryQueueGetWhatHasFailedOrExpired() {
    try (LiveSettings settings = own.settings(0)) {
      settings.set("restante.jms.dead-letter-queues", "true").apply();
      super.beansOnDlqAndExpiryQueueGetWhatHasFailedOrExpired();
    }
  }
}
