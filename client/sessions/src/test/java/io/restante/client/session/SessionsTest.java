package io.restante.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.http.Backoff;
import io.restante.error.ErrorCode;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SessionsTest extends OfflineCase {
  @Test
  void envelopeOfAnUnknownKindStaysAtTheServerAndBlocksNoOther() {
    arrive(ALICE, "newer", null, null);
    receive(ALICE, "a");

    assertThat(events).containsExactly("rejected");
    assertThat(dueAcknowledgements()).isZero();
    assertThat(pending()).containsExactly("a");
  }

  @Test
  void rejectedEnvelopeChangesNoSessionAndNoMessage() {
    receive(ALICE, "a");

    receiveBody(ALICE, new byte[20]);
    protocol =
        new CountingProtocol() {
          @Override
          public Result decrypt(String peer, byte[] session, byte[] ciphertext) {
            throw new IllegalStateException("identity changed");
          }
        };
    receive(ALICE, "b");

    assertThat(events).containsExactly("rejected", "rejected");
    assertThat(store.state().position()).isEqualTo(3);
    assertThat(store.sessions().of(ALICE).bytes()).containsExactly(1);
    assertThat(pending()).containsExactly("a");
    assertThat(dueAcknowledgements()).isZero();
  }

  @Test
  void collisionStoresOnlyTheSession() {
    receiveBody(ALICE, new byte[0]);

    assertThat(events).containsExactly("collided");
    assertThat(store.sessions().of(ALICE).bytes()).containsExactly(1);
    assertThat(pending()).isEmpty();
    assertThat(dueAcknowledgements()).isZero();
  }

  @Test
  void retryIsANewEnvelopeWithTheSameLogicalId() throws Exception {
    UUID id = send(BOB, "a");
    var first = encryptFirst(BOB);
    restart();
    var second = encryptFirst(BOB);

    assertThat(second.messageId()).isNotEqualTo(first.messageId());
    assertThat(HexFormat.of().formatHex(second.ciphertext()))
        .isEqualTo("01" + id.toString().replace("-", "") + "61");
    assertThat(store.sessions().of(BOB).bytes()).containsExactly(2);
  }

  @Test
  void firstAckOfAnyEnvelopeEndsTheMessage() throws Exception {
    UUID id = send(BOB, "a");
    UUID other = send(BOB, "b");
    var first = encryptFirst(BOB);
    var second = encryptFirst(BOB);

    receiveAck(first.messageId());
    assertThat(chat.pendingSent(null, 10, BOB).messages())
        .extracting(SentMessage::id)
        .containsExactly(other);
    receiveAck(second.messageId());

    assertThat(events).containsExactly("acknowledged " + id);
    assertThat(query("SELECT * FROM sent_envelope")).isEmpty();
  }

  @Test
  void raceOfAckAndAbandonHasOneWinner() throws Exception {
    for (int i = 0; i < 10; i++) {
      UUID id = send(BOB, "a");
      String envelope = encryptFirst(BOB).messageId();
      assertThat(
              race(
                  () -> chat.abandon(id),
                  () -> {
                    receiveAck(envelope);
                    return events.contains("acknowledged " + id);
                  }))
          .isIn("true false", "false true");
    }
  }

  @Test
  void sessionThatArrivesDuringPrepareIsKept() throws Exception {
    protocol =
        new CountingProtocol() {
          @Override
          public byte[] prepare(String peer, byte[] previous) {
            receive(peer, "first");
            return new byte[] {50};
          }
        };
    send(BOB, "a");

    encryptFirst(BOB);

    assertThat(store.sessions().of(BOB).bytes()).containsExactly(2);
  }

  @Test
  void sessionThatIsReplacedJustBeforeAnEncryptionBeginsWithTheFirstMessage() throws Exception {
    UUID first = send(BOB, "a");
    send(BOB, "b");
    Round round = new Round();
    round.encrypted(encryptFirst(BOB));
    chat.reset(BOB);
    SessionProtocol replacedDuringPrepare =
        new CountingProtocol() {
          @Override
          public byte[] prepare(String peer, byte[] previous) {
            receive(peer, "initiation");
            round.sessionReplaced();
            return new byte[1];
          }
        };

    assertThat(new Encryptor(store, replacedDuringPrepare).next(BOB, round::position))
        .map(Encryptor.Envelope::id)
        .contains(first);
  }

  @Test
  void sendAfterResetPreparesOnceWithTheOldSession() throws Exception {
    receive(BOB, "a");
    chat.reset(BOB);
    restart();
    send(BOB, "b");

    encryptFirst(BOB);
    encryptFirst(BOB);

    assertThat(protocol.replaced).containsExactly(new byte[] {1});
  }

  @Test
  void decryptedMessageCancelsAReset() {
    receive(BOB, "a");
    chat.reset(BOB);
    receiveBody(BOB, new byte[0]);
    assertThat(store.sessions().of(BOB).isReset()).isTrue();

    receive(BOB, "b");

    assertThat(store.sessions().of(BOB).isReset()).isFalse();
  }

  @Test
  void onlyResetReplacesADamagedSession() throws Exception {
    receive(BOB, "a");
    UUID id = send(BOB, "b");
    damage("session", "true");
    receive(BOB, "c");
    assertThat(events).containsExactly("STORAGE_DAMAGED");
    assertFails(ErrorCode.STORAGE_DAMAGED, () -> encryptFirst(BOB));

    chat.reset(BOB);

    assertThat(encryptFirst(BOB).id()).isEqualTo(id);
  }

  @Test
  void retryIntervalDoublesUntilThePeerAcknowledges() {
    Backoff intervals = new Backoff(Duration.ofHours(1), Duration.ofDays(1));
    Round round = new Round();
    for (int hours : List.of(1, 2, 4, 8, 16, 24, 24)) {
      round.complete(0);
      assertThat(round.retryIfDue(intervals, 0)).hasHours(hours);
      assertThat(round.retryIfDue(intervals, TimeUnit.HOURS.toNanos(hours))).isZero();
    }

    round.acknowledged();

    round.complete(0);
    assertThat(round.retryIfDue(intervals, 0)).hasHours(1);
  }
}
