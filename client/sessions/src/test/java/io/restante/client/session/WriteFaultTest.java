package io.restante.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.restante.client.session.key.RotationPhase;
import io.restante.error.ErrorCode;
import io.restante.mailbox.DiscardReason;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.crypto.SecretKey;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * Lets each write of an operation fail in turn, the commit too. After each fault, all rows must be
 * as before.
 */
class WriteFaultTest extends OfflineCase {
  @Test
  void sendIsAllOrNothing() throws Exception {
    assertAtomic(3, () -> send(BOB, "a"));
    assertAtomic(3, () -> encryptFirst(BOB));
    assertThat(store.sent().count(BOB)).isOne();

    String envelope = encryptFirst(BOB).messageId();
    assertAtomic(4, () -> receiveAck(envelope));
    assertThat(store.sent().count(BOB)).isZero();
  }

  @Test
  void receiveIsAllOrNothing() throws SQLException {
    UUID id = UUID.randomUUID();
    assertAtomic(7, () -> receive(ALICE, id, "a"));
    assertAtomic(7, () -> receive(ALICE, id, "a"));
    assertAtomic(6, () -> receive(ALICE, id, "other"));
    chat.commit(ALICE, id);
    assertAtomic(5, () -> receive(ALICE, id, "a"));

    assertThat(events).containsExactly("MESSAGE_ID_CONFLICT", "committed");
  }

  @Test
  void commitAndDiscardAreAllOrNothing() throws SQLException {
    UUID first = receive(ALICE, "a");
    UUID second = receive(ALICE, "b");

    assertAtomic(3, () -> chat.commit(ALICE, first));
    assertAtomic(3, () -> chat.discard(ALICE, second, DiscardReason.OTHER));

    assertThat(pending()).isEmpty();
    assertThat(dueAcknowledgements()).isEqualTo(2);
  }

  @Test
  void eachStepOfAKeyRotationIsAllOrNothing() throws Exception {
    receive(ALICE, "a");
    assertEachFaultChangesNothing(2, () -> chat.rotateKeys());
    faults.failAt(3);
    assertFails(ErrorCode.UNAVAILABLE, () -> chat.rotateKeys());
    assertThat(store.state().phase()).isEqualTo(RotationPhase.PREPARING);
    assertThat(keys.find(2)).isEmpty();

    // The key outlasts the rollback, so later attempts have one write less.
    faults.failAt(2);
    assertFails(ErrorCode.UNAVAILABLE, () -> chat.resumeRotation(10));
    SecretKey created = keys.find(2).orElseThrow();
    for (int writes : List.of(3, 3, 2, 3)) {
      assertAtomic(writes, () -> chat.resumeRotation(10));
    }

    restart();
    assertThat(store.state().phase()).isEqualTo(RotationPhase.STABLE);
    assertThat(keys.find(1)).isEmpty();
    assertThat(keys.find(2)).contains(created);
    assertThat(pending()).containsExactly("a");
  }

  @Test
  void fullDatabaseChangesNothingAndLeavesTheStoreUsable() throws SQLException {
    var before = allRows();
    execute("PRAGMA max_page_count = 1");

    assertFails(ErrorCode.UNAVAILABLE, () -> receive(ALICE, "x".repeat(100_000)));

    assertThat(allRows()).isEqualTo(before);
    receive(ALICE, "a");
    assertThat(pending()).containsExactly("a");
  }

  /** Ends with a successful run, which shows that the operation has no further write. */
  private void assertAtomic(int writes, ThrowingCallable operation) throws SQLException {
    assertEachFaultChangesNothing(writes, operation);
    faults.failAt(writes + 1);
    assertThat(catchThrowable(operation)).isNull();
    faults.failAt(0);
  }

  private void assertEachFaultChangesNothing(int writes, ThrowingCallable operation)
      throws SQLException {
    restart();
    var before = allRows();
    for (int write = 1; write <= writes; write++) {
      faults.failAt(write);
      assertThatThrownBy(operation, "write %d", write).hasRootCauseMessage("injected");
      assertThat(allRows()).isEqualTo(before);
      restart();
    }
  }
}
