package io.restante.client.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Copies of undecided messages, and envelopes that a restored server returns again. */
class EnvelopeOutcomesTest extends OfflineCase {
  private final UUID id = UUID.randomUUID();

  @Test
  void onlyOlderCopiesOfAnUndecidedMessageAreSuperseded() {
    receive(ALICE, "another message");
    List.of(copy("e1", 2), copy("e2", 3), copy("e3", 4)).forEach(this::arrive);

    assertThat(superseded()).containsExactly("e1", "e2");
    assertThat(dueAcknowledgements()).isZero();
  }

  @Test
  void decisionAcknowledgesTheNewestCopyAndThoseThatTheServerHasKept() {
    List.of(copy("e1", 1), copy("e2", 2), copy("e3", 3)).forEach(this::arrive);
    store.envelopes().deleteSuperseded(identity("e1"));
    store.envelopes().deleteSuperseded(identity("e3"));

    chat.commit(ALICE, id);

    assertThat(store.envelopes().due(10)).containsExactly(identity("e2"), identity("e3"));
  }

  @Test
  void returnedEnvelopeRepeatsItsOutcomeAndIsNotDecrypted() {
    PendingEnvelope rejected = envelope("bad", 1, new byte[20]);
    PendingEnvelope decided = message("decided", 2);
    List<PendingEnvelope> all = List.of(rejected, decided, copy("older", 3), copy("newest", 4));
    all.forEach(this::arrive);
    commitAndAcknowledge("decided");
    store.outcomes().setDue(identity("older"), false);
    restart();

    all.forEach(this::arrive);

    assertThat(store.envelopes().due(10)).containsExactly(identity("decided"));
    assertThat(superseded()).containsExactly("older");
    assertThat(decrypted()).isEqualTo(3);
    assertThat(events).containsExactly("rejected");
  }

  @Test
  void newEnvelopeWithAnOldSequenceOrAnOldIdIsRead() {
    List.of(message("a", 1), message("b", 2)).forEach(this::arrive);

    arrive(message("c", 1));
    arrive(envelope("b", 2, new Frame(id, "d".getBytes(UTF_8)).toBytes()));

    assertThat(pending()).containsExactly("a", "b", "c", "d");
    assertThat(store.state().position()).isEqualTo(2);
  }

  @Test
  void envelopesOfAnEarlierClientStayAlsoAfterADowngrade() throws SQLException {
    arrive(message("a", 1));
    PendingEnvelope readByEarlierClient = message("b", 2);
    execute("UPDATE store_state SET position = 2");
    restart();
    now = now.plusSeconds(1);

    arrive(readByEarlierClient);
    arrive(message("later", 2));

    assertThat(pending()).containsExactly("a", "later");
    assertThat(dueAcknowledgements()).isZero();
  }

  @Test
  void copiesThatAnEarlierClientHasKeptAreSuperseded() throws SQLException {
    List.of(copy("e1", 1), copy("e2", 2)).forEach(this::arrive);
    execute("DELETE FROM envelope_outcome");
    execute("UPDATE store_state SET recorded_position = 0");
    restart();

    arrive(copy("e3", 3));

    assertThat(superseded()).containsExactlyInAnyOrder("e1", "e2");
  }

  @Test
  void prunedEnvelopeStaysAndIsNotDecrypted() throws SQLException {
    PendingEnvelope decided = message("decided", 1);
    arrive(decided);
    arrive(message("undecided", 2));
    commitAndAcknowledge("decided");

    chat.prune(Duration.ZERO);
    arrive(decided);

    assertThat(query("SELECT message_id FROM envelope_outcome")).containsExactly("undecided");
    assertThat(decrypted()).isEqualTo(2);
    assertThat(dueAcknowledgements()).isZero();
  }

  /** Does what follows the answer of the server, which these tests lack. */
  private void commitAndAcknowledge(String name) {
    chat.commit(ALICE, idOf(name));
    store.envelopes().delete(List.of(identity(name)));
    store.outcomes().setFinalized(identity(name));
  }

  private int decrypted() {
    return store.sessions().of(ALICE).bytes()[0];
  }

  private List<String> superseded() {
    return store.outcomes().due(10).stream().map(EnvelopeIdentity::messageId).toList();
  }

  private PendingEnvelope copy(String messageId, long sequence) {
    return envelope(messageId, sequence, new Frame(id, new byte[1]).toBytes());
  }

  private PendingEnvelope message(String name, long sequence) {
    return envelope(name, sequence, new Frame(idOf(name), name.getBytes(UTF_8)).toBytes());
  }

  private PendingEnvelope envelope(String messageId, long sequence, byte[] body) {
    return new PendingEnvelope(
        ALICE, messageId, sequence, EnvelopeKind.MESSAGE, now, null, 1, null, body, false);
  }

  private static UUID idOf(String name) {
    return UUID.nameUUIDFromBytes(name.getBytes(UTF_8));
  }

  private static EnvelopeIdentity identity(String messageId) {
    return new EnvelopeIdentity(ALICE, messageId);
  }
}
