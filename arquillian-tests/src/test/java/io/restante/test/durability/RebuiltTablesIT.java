package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.retention.Changes;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An administrator can rebuild tables while the server runs. */
class RebuiltTablesIT {
  private static final int ENVELOPES = 400;

  private final TestDomain domain = TestDomain.newDomain();
  private final RestMailbox mailbox = domain.mailbox();
  private final RestQueue queue = RestQueue.in(domain, Map.of());

  @Test
  void writesSucceedAfterTablesWereRebuilt() throws SQLException {
    write("before");
    try (Connection database = TestServer.openDatabase();
        Statement statement = database.createStatement()) {
      statement.execute(
          "OPTIMIZE TABLE envelope, tombstone, queue_message, queue_body, queue_timer, queue_receipt,"
              + " idempotency_record, outbox");
    }
    write("after");

    assertThat(mailbox.count()).isEqualTo(2 * ENVELOPES - 4);
    assertThat(queue.counter("storedMessages")).isEqualTo(2 * ENVELOPES);
  }

  /** Writes in batches, so that the rows of each table are inserted in bulk. */
  private void write(String prefix) {
    List<String> ids = Changes.submit(mailbox, prefix, ENVELOPES, Map.of());
    queue.enqueueAll(IntStream.range(0, ENVELOPES).mapToObj(i -> prefix + i).toList());
    Reply whoami = domain.admin().get("/whoami").expect(200);
    assertThat(mailbox.acknowledge(whoami.text("principalId"), ids.get(0), ids.get(1)))
        .containsOnly("COMMITTED");
  }
}
