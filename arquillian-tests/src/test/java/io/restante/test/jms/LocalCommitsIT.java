package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.JmsServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.jms.portable.ApartOnRestante;
import io.restante.test.queue.RestQueue;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Local sessions inside transactions on {@code RestanteDS}. */
@OnJmsServer
class LocalCommitsIT {
  private static final int POOL = 16;

  private final OwnServer own = JmsServer.running();

  @Test
  void sessionsCommitWhileTheirThreadsHoldAllConnections() {
    String queue = TestDomain.unique("local");
    List<String> texts = IntStream.range(0, POOL).mapToObj(i -> i + "-" + queue).toList();
    try (Management management = own.management(0);
        Guest guest = new Guest(management, own.rootUri(0), ApartOnRestante.class)) {
      CompletableFuture<List<String>> outcomes =
          guest.startAll(
              texts.stream().map(text -> text + "|row|gate|commitLocally:" + queue).toList());
      texts.forEach(guest::awaitGate);
      texts.forEach(guest::open);

      assertThat(outcomes.join()).containsOnly(Guest.COMMITTED);
    }
    assertThat(RestQueue.named(own.admin(0), "main", queue).drain()).hasSize(POOL);
  }
}
