package io.restante.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PagesTest extends OfflineCase {
  @Test
  void pagesAscendAndOnlyTheLastHasNoCursor() {
    List<String> all = IntStream.range(0, 101).mapToObj(Integer::toString).toList();
    all.forEach(text -> receive(ALICE, text));

    var first = chat.pendingReceived(null, PendingPage.MAX_SIZE, null);
    var last = chat.pendingReceived(first.nextAfterSequence(), 1, null);

    assertThat(texts(first)).isEqualTo(all.subList(0, 100));
    assertThat(first.nextAfterSequence()).isEqualTo(first.messages().get(99).sequence());
    assertThat(texts(last)).containsExactly("100");
    assertThat(last.nextAfterSequence()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"0,0", "0,101", "-1,1"})
  void limitAndCursorHaveBounds(long after, int limit) {
    assertThatIllegalArgumentException().isThrownBy(() -> chat.pendingReceived(after, limit, null));
  }

  @Test
  void cursorOfOneSenderWorksForAnother() {
    receive(BOB, "b1");
    receive(ALICE, "a1");
    receive(BOB, "b2");
    receive(ALICE, "a2");

    var page =
        chat.pendingReceived(chat.pendingReceived(null, 1, ALICE).nextAfterSequence(), 1, BOB);

    assertThat(texts(page)).containsExactly("b2");
    assertThat(page.nextAfterSequence()).isNull();
  }

  @Test
  void changesBetweenPagesShiftNothing() {
    UUID id = receive(ALICE, "a");
    receive(ALICE, "b");
    Long cursor = chat.pendingReceived(null, 1, null).nextAfterSequence();

    chat.commit(ALICE, id);
    receive(ALICE, "c");

    assertThat(texts(chat.pendingReceived(cursor, 10, null))).containsExactly("b", "c");
  }

  @Test
  void sequenceIsNotUsedAgainAfterARestart() {
    receive(ALICE, "a");
    SecureMessage last = chat.pendingReceived(null, 1, null).messages().get(0);
    last.commit();
    restart();

    receive(ALICE, "b");

    assertThat(texts(chat.pendingReceived(last.sequence(), 1, null))).containsExactly("b");
  }

  @Test
  void messageHasItsTimeAndACopyOfThePlaintext() {
    receive(ALICE, "a");
    SecureMessage message = chat.pendingReceived(null, 1, null).messages().get(0);

    message.plaintext()[0] = 0;

    assertThat(message.receivedAt()).isEqualTo(now);
    assertThat(pending()).containsExactly("a");
  }

  @Test
  void countDecryptsNothing() throws SQLException {
    receive(ALICE, "a");
    receive(BOB, "b");
    damage("received_message", "true");

    assertThat(chat.pendingReceivedCount(null)).isEqualTo(2);
    assertThat(chat.pendingReceivedCount(BOB)).isOne();
  }
}
