package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The first bytes of a client arrive while another thread prepares its connection. */
@Tag("slow")
class ManyLoginsIT {
  private static final int CLIENTS = 4;
  private static final int LOGINS = Integer.getInteger("restante.test.logins", 50);

  @ParameterizedTest
  @EnumSource(names = {"WEBSOCKET", "TCP"})
  void eachClientIsAnswered(Jms.Transport transport) {
    JmsConnectionFactory factory =
        Jms.factory(transport, TestDomain.newDomain(), TestServer.adminToken());
    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    try {
      List<CompletableFuture<Void>> logins =
          Stream.generate(
                  () -> CompletableFuture.runAsync(() -> factory.createContext().close(), clients))
              .limit((long) CLIENTS * LOGINS)
              .toList();

      assertThat(logins)
          .allSatisfy(login -> assertThat(login).succeedsWithin(Duration.ofSeconds(30)));
    } finally {
      clients.shutdownNow();
    }
  }
}
