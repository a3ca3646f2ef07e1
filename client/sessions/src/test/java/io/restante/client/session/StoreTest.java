package io.restante.client.session;

import static io.restante.error.ErrorCode.STORAGE_DAMAGED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.MailboxAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.UUID;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreTest extends OfflineCase {
  @Test
  void damagedMessageFailsOnlyItsPagesAndCannotBeFinalized() throws SQLException {
    receive(ALICE, "a");
    UUID id = receive(ALICE, "b");
    receive(ALICE, "c");
    damage("received_message", "sequence = 2");

    assertThatThrownBy(this::pending)
        .hasMessageContainingAll("STORAGE_DAMAGED", "received_message/2/alice/" + id);
    assertFails(STORAGE_DAMAGED, () -> chat.commit(ALICE, id));
    assertFails(STORAGE_DAMAGED, () -> chat.discard(ALICE, id, DiscardReason.OTHER));
    assertThat(texts(chat.pendingReceived(null, 1, null))).containsExactly("a");
    assertThat(texts(chat.pendingReceived(2L, 1, null))).containsExactly("c");
    assertThat(dueAcknowledgements()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "finalization = 2",
        "reason = 1",
        "finalization = 1",
        "finalization = 1, reason = 6",
        "content = x'01'"
      })
  void damagedTombstoneIsNeitherAbsentNorAcknowledged(String change) throws SQLException {
    UUID id = chat.commit(ALICE, receive(ALICE, "a")).id();
    execute("PRAGMA ignore_check_constraints = ON");
    execute("UPDATE finalized_message SET " + change);

    receive(ALICE, id, "a");

    assertThat(events).containsExactly("STORAGE_DAMAGED");
    assertThat(pending()).isEmpty();
    assertThat(dueAcknowledgements()).isOne();
    assertFails(STORAGE_DAMAGED, () -> chat.commit(ALICE, id));
  }

  @ParameterizedTest
  @CsvSource({"2,NULL", "0,1", "1,NULL", "1,0", "1,6"})
  void schemaRefusesAnUnknownOutcome(String finalization, String reason) {
    chat.commit(ALICE, receive(ALICE, "a"));

    assertThatThrownBy(
            () ->
                execute(
                    "UPDATE finalized_message SET finalization = "
                        + finalization
                        + ", reason = "
                        + reason))
        .hasMessageContaining("CHECK");
  }

  @Test
  void contentCannotBeMovedToAnotherSender() throws SQLException {
    receive(ALICE, "a");
    execute("UPDATE received_message SET peer = 'bob'");

    assertFails(STORAGE_DAMAGED, this::pending);
  }

  @Test
  void fileHasNoPlaintextAndNoCiphertextOfADiscardedMessage() throws Exception {
    UUID id = receive(ALICE, "a secret");
    send(ALICE, "another secret");
    String ciphertext =
        new String(
            HexFormat.of().parseHex(query("SELECT content FROM received_message").get(0)),
            ISO_8859_1);
    assertThat(closedFile()).contains(ciphertext).doesNotContain("secret");
    open();

    chat.discard(ALICE, id, DiscardReason.OTHER);

    assertThat(closedFile()).doesNotContain(ciphertext);
  }

  @Test
  void startFailsWithAMissingOrWrongKey() throws IOException {
    keys.remove(1);
    assertFails(STORAGE_DAMAGED, this::restart);

    keys.add(1, new SecretKeySpec(new byte[32], "AES"));
    assertFails(STORAGE_DAMAGED, this::open);
  }

  @Test
  void restartChangesNoRow() throws SQLException {
    receive(ALICE, "a");
    chat.commit(ALICE, receive(ALICE, "b"));
    chat.discard(ALICE, receive(ALICE, "c"), DiscardReason.OTHER);
    var before = allRows();

    restart();

    assertThat(allRows()).isEqualTo(before);
  }

  @Test
  void secondClientCannotOpenTheStore() {
    restart();

    assertFails(ErrorCode.UNAVAILABLE, this::connect);
  }

  @Test
  void newerSchemaIsRefused() throws SQLException {
    execute("INSERT INTO restante_schema VALUES (3)");

    assertThatThrownBy(this::restart).hasMessageContaining("Upgrade the client");
  }

  @Test
  void storeOpensAfterALaterScriptThatOnlyAdds() throws SQLException {
    receive(ALICE, "a");
    execute("ALTER TABLE received_message ADD COLUMN note TEXT");
    execute("INSERT INTO restante_schema_addition VALUES (3)");

    restart();
    receive(ALICE, "b");

    assertThat(pending()).containsExactly("a", "b");
  }

  @Test
  void storeBelongsToOneMailbox() {
    store.state().requireOwner(MailboxAddress.of(ALICE));
    store.state().requireOwner(MailboxAddress.of(ALICE));

    assertFails(ErrorCode.CONFLICT, () -> store.state().requireOwner(MailboxAddress.of(BOB)));
  }

  private String closedFile() throws IOException {
    close();
    return Files.readString(directory.resolve("chat.db"), ISO_8859_1);
  }
}
