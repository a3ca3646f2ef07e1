package io.restante.client.session;

import static io.restante.mailbox.DiscardReason.OTHER;
import static io.restante.mailbox.DiscardReason.USER_REJECTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.session.store.Tombstone;
import io.restante.error.ErrorCode;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.DiscardStatus;
import io.restante.mailbox.EnvelopeIdentity;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalizeTest extends OfflineCase {
  private static final int RACES = 10;

  @Test
  void commitIsFinalEvenIfItsAcknowledgementFails() {
    UUID id = receive(ALICE, "a");

    assertThat(chat.commit(ALICE, id))
        .isEqualTo(new CommitResult(ALICE, id, CommitStatus.COMMITTED, false));

    assertThat(chat.discard(ALICE, id, OTHER).status()).isEqualTo(DiscardStatus.ALREADY_COMMITTED);
    assertThat(chat.commit(ALICE, id).status()).isEqualTo(CommitStatus.ALREADY_COMMITTED);
    assertThat(pending()).isEmpty();
    assertThat(dueAcknowledgements()).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "UNSUPPORTED_CONTENT,1",
    "INVALID_APPLICATION_STATE,2",
    "USER_REJECTED,3",
    "POLICY_REJECTED,4",
    "OTHER,5"
  })
  void discardIsFinalAndKeepsItsFirstReason(DiscardReason reason, String code) throws SQLException {
    UUID id = receive(ALICE, "a");
    SecureMessage message = chat.pendingReceived(null, 1, null).messages().get(0);

    assertThat(message.discard(reason))
        .isEqualTo(new DiscardResult(ALICE, id, DiscardStatus.DISCARDED, false));

    assertThat(message.commit().status()).isEqualTo(CommitStatus.ALREADY_DISCARDED);
    assertThat(message.discard(OTHER).status()).isEqualTo(DiscardStatus.ALREADY_DISCARDED);
    assertThat(query("SELECT finalization, reason FROM finalized_message"))
        .containsExactly("1", code);
    assertThat(pending()).isEmpty();
  }

  @Test
  void decisionOnAnUnknownMessageRecordsNothing() throws SQLException {
    UUID id = receive(ALICE, "a");
    var before = allRows();

    assertFails(ErrorCode.NOT_FOUND, () -> chat.commit(BOB, id));
    assertFails(ErrorCode.NOT_FOUND, () -> chat.discard(ALICE, UUID.randomUUID(), OTHER));

    assertThat(allRows()).isEqualTo(before);
  }

  @Test
  void senderAndIdIdentifyAMessage() {
    UUID id = receive(ALICE, "a");
    receive(BOB, id, "b");

    chat.discard(ALICE, id, OTHER);

    assertThat(pending()).containsExactly("b");
  }

  @Test
  void copyOfAPendingMessageIsAcknowledgedOnlyAfterTheDecision() {
    UUID id = receive(ALICE, "a");
    receive(ALICE, id, "a");
    assertThat(pending()).containsExactly("a");
    assertThat(dueAcknowledgements()).isZero();

    chat.commit(ALICE, id);

    assertThat(dueAcknowledgements()).isEqualTo(2);
  }

  @Test
  void copyOfAFinalizedMessageIsAcknowledgedAndNotDelivered() {
    receive(ALICE, committed("a"), "a");
    receive(ALICE, discarded("b"), "b");

    assertThat(events).containsExactly("committed", "discarded USER_REJECTED");
    assertThat(pending()).isEmpty();
    assertThat(dueAcknowledgements()).isEqualTo(4);
  }

  @Test
  void otherPlaintextIsAConflictInEveryState() throws SQLException {
    List<UUID> ids = List.of(receive(ALICE, "a"), committed("b"), discarded("c"));
    var before = allRows();
    before.remove("store_state");
    before.remove("envelope_outcome");

    ids.forEach(id -> receive(ALICE, id, "other"));

    assertThat(events).hasSize(3).containsOnly("MESSAGE_ID_CONFLICT");
    assertThat(allRows()).containsAllEntriesOf(before);
    assertThat(store.state().position()).isEqualTo(6);
  }

  @Test
  void raceOfCommitAndDiscardHasOneWinner() throws Exception {
    for (int i = 0; i < RACES; i++) {
      UUID id = receive(ALICE, "a");
      assertThat(
              race(
                  () -> chat.commit(ALICE, id).status(),
                  () -> chat.discard(ALICE, id, OTHER).status()))
          .isIn("COMMITTED ALREADY_COMMITTED", "ALREADY_DISCARDED DISCARDED");
    }
  }

  @Test
  void raceOfTwoDiscardsKeepsTheReasonOfTheWinner() throws Exception {
    for (int i = 0; i < RACES; i++) {
      UUID id = receive(ALICE, "a");
      String statuses =
          race(
              () -> chat.discard(ALICE, id, OTHER).status(),
              () -> chat.discard(ALICE, id, USER_REJECTED).status());
      assertThat(statuses + " " + store.finalized().find(ALICE, id).orElseThrow().reason())
          .isIn("DISCARDED ALREADY_DISCARDED OTHER", "ALREADY_DISCARDED DISCARDED USER_REJECTED");
    }
  }

  @Test
  void raceOfCopyAndDiscardAcknowledgesBothEnvelopes() throws Exception {
    for (int i = 0; i < RACES; i++) {
      UUID id = receive(ALICE, "a");
      race(Executors.callable(() -> receive(ALICE, id, "a")), () -> chat.discard(ALICE, id, OTHER));
    }

    assertThat(pending()).isEmpty();
    assertThat(dueAcknowledgements()).isEqualTo(2 * RACES);
  }

  @Test
  void tombstoneCannotBeReplaced() {
    UUID id = committed("a");
    Tombstone other = Tombstone.of(OTHER, new byte[0], new EnvelopeIdentity(ALICE, "m"));

    assertThatThrownBy(() -> store.finalized().add(ALICE, id, other))
        .rootCause()
        .hasMessageContaining("UNIQUE");
  }

  @Test
  void pruneRemovesBothOutcomesAtTheirAgeRoundedUp() {
    committed("a");
    discarded("b");
    now = now.plusMillis(1);
    committed("younger");
    now = now.plusMillis(9);

    assertThat(chat.prune(Duration.ofMillis(10).plusNanos(1))).isZero();
    assertThat(chat.prune(Duration.ofMillis(10))).isEqualTo(2);
    assertThatIllegalArgumentException().isThrownBy(() -> chat.prune(Duration.ofNanos(-1)));
  }

  @Test
  void nothingExpiresAndPruneKeepsPendingMessages() {
    receive(ALICE, "old");
    committed("a");
    now = now.plus(Duration.ofDays(10_000));
    committed("b");

    assertThat(chat.prune(Duration.ZERO)).isEqualTo(2);
    assertThat(pending()).containsExactly("old");
  }

  @Test
  void copyOfAPrunedMessageIsNew() {
    UUID first = committed("a");
    UUID second = discarded("b");
    chat.prune(Duration.ZERO);
    assertFails(ErrorCode.NOT_FOUND, () -> chat.commit(ALICE, first));

    receive(ALICE, first, "a");
    receive(ALICE, second, "other");

    assertThat(pending()).containsExactly("a", "other");
  }

  private UUID committed(String text) {
    return chat.commit(ALICE, receive(ALICE, text)).id();
  }

  private UUID discarded(String text) {
    return chat.discard(ALICE, receive(ALICE, text), USER_REJECTED).id();
  }
}
