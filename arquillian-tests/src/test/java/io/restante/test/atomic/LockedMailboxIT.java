package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Atomic commands whose mailbox is locked by another transaction, here by that of the test. */
@ExtendWith(OwnResources.class)
record LockedMailboxIT(TestDomain domain, RestQueue input) {
  private static final List<String> ORDERS = List.of("order-1", "order-2", "order-3");

  @Test
  @Tag("thorough")
  void consumersOfTheQueueContinueWhileCommandsWaitForTheMailbox() throws SQLException {
    Workspace work = Workspace.in(domain);
    input.enqueueAll(ORDERS);
    input.enqueueAll(List.of("other-1", "other-2", "other-3"));
    List<Given> orders = RestQueue.deliveries(input.receive(Map.of("maxMessages", ORDERS.size())));
    List<CompletableFuture<Reply>> waiting = new ArrayList<>();

    try (Connection holder = TestServer.openDatabase()) {
      lock(holder, work.mailbox());
      for (Given order : orders) {
        waiting.add(
            domain.admin().sendAsync("POST", work.commandsPath(), work.completion(input, order)));
        awaitWaiting(waiting.size());

        assertThat(input.result("ack", input.take())).isEqualTo("ACKED");
      }
      assertThat(waiting).noneMatch(CompletableFuture::isDone);
      holder.rollback();
    }

    waiting.forEach(answer -> answer.join().expect(200));
    assertThat(input.counter("storedMessages")).isZero();
    work.requireOutputs(ORDERS);
  }

  private static void lock(Connection holder, RestMailbox mailbox) throws SQLException {
    holder.setAutoCommit(false);
    try (PreparedStatement lock =
        holder.prepareStatement("SELECT id FROM mailbox WHERE id = ? FOR UPDATE")) {
      lock.setObject(1, Rows.mailbox(mailbox.domain(), mailbox.name()).get("id"));
      assertThat(lock.executeQuery().next()).isTrue();
    }
  }

  /** Waits until the first command waits in the database, and the others in their lanes. */
  private static void awaitWaiting(int commands) {
    String lockWaits =
        "SELECT COUNT(*) FROM information_schema.processlist"
            + " WHERE info LIKE 'SELECT% mailbox m %FOR UPDATE'";
    await()
        .atMost(Duration.ofSeconds(30))
        .until(
            () ->
                Rows.count(lockWaits) > 0
                    && Metrics.ofPipeline("queue", "waiting_requests") >= commands - 1);
  }
}
