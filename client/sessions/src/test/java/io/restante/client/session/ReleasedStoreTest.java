package io.restante.client.session;

import static io.restante.client.session.StoreFixture.COMMITTED;
import static io.restante.client.session.StoreFixture.DISCARDED;
import static io.restante.client.session.StoreFixture.PENDING;
import static io.restante.client.session.StoreFixture.WRITTEN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.restante.client.session.key.RotationPhase;
import io.restante.error.ErrorCode;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.MailboxAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the stores that released clients have written with {@link StoreFixture}. */
class ReleasedStoreTest extends OfflineCase {
  @ParameterizedTest
  @ValueSource(strings = {"4842a87", "448516b9", "915ec8f3", "bc8a6412", "e6e9647f", "92a6bbc2"})
  void readsAllThatAReleasedClientHasStored(String release) throws Exception {
    openCopy(StoreFixture.folderOf(release));

    assertFails(ErrorCode.CONFLICT, () -> store.state().requireOwner(MailboxAddress.of(ALICE)));
    store.state().requireOwner(MailboxAddress.of("owner"));
    assertThat(store.state().position()).isEqualTo(4);
    assertThat(store.envelopes().due(10))
        .containsExactly(
            new EnvelopeIdentity(ALICE, "envelope-1"), new EnvelopeIdentity(ALICE, "envelope-2"));
    assertMessagesAndSessions();

    assertThat(chat.resumeRotation(100)).isEqualTo(RotationPhase.MIGRATING);
    assertThat(chat.resumeRotation(100)).isEqualTo(RotationPhase.RETIRING);
    assertThat(chat.resumeRotation(100)).isEqualTo(RotationPhase.STABLE);
    assertThat(keys.find(1)).isEmpty();
    assertMessagesAndSessions();

    SentMessage submitted = chat.pendingSent(null, 1, null).messages().get(0);
    receive(ALICE, COMMITTED, "committed");
    receive(ALICE, DISCARDED, "discarded");
    receiveAck(query("SELECT message_id FROM sent_envelope").get(0));
    assertThat(events)
        .containsExactly(
            "committed", "discarded UNSUPPORTED_CONTENT", "acknowledged " + submitted.id());
    assertThat(chat.commit(ALICE, PENDING).status()).isEqualTo(CommitStatus.COMMITTED);
    assertThat(store.envelopes().due(10)).contains(new EnvelopeIdentity(ALICE, "envelope-3"));
  }

  private void assertMessagesAndSessions() {
    assertThat(chat.pendingReceived(null, 10, null).messages())
        .extracting(SecureMessage::sender, SecureMessage::id, SecureMessage::receivedAt)
        .containsExactly(tuple(ALICE, PENDING, WRITTEN), tuple(BOB, PENDING, WRITTEN));
    assertThat(pending()).containsExactly("pending", "from bob");
    assertThat(chat.pendingSent(null, 10, ALICE).messages())
        .extracting(message -> new String(message.plaintext(), UTF_8))
        .containsExactly("submitted", "stored");
    assertThat(List.of(store.sessions().of(ALICE), store.sessions().of(BOB)))
        .extracting(session -> session.bytes()[0], session -> session.isReset())
        .containsExactly(tuple((byte) 4, false), tuple((byte) 1, true));
  }
}
