package io.restante.test.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Envelopes whose rows were changed in the database. Errors name their sequences. A damaged
 * envelope is neither delivered nor finalized, and does not affect others.
 */
@ExtendWith(OwnResources.class)
record DamagedRecordIT(
    TestDomain domain, RestMailbox mailbox, RestMailbox other, TestPrincipal sender) {

  private static final byte[] BODY = "twenty bytes of body".getBytes(StandardCharsets.UTF_8);

  @BeforeEach
  void makeMailboxes() {
    for (String id : List.of("m1", "m2", "m3")) {
      mailbox.as(sender).submit(id, BODY).expect(201);
      other.as(sender).submit(id, BODY).expect(201);
    }
  }

  /** A change to the row with sequence 2. */
  record Damage(String what, Consumer<DamagedRecordIT> action) {
    static Damage flip(String what, int place) {
      return new Damage(what, test -> StoredBodies.of(test.mailbox).flip(2, place));
    }

    static Damage change(String what, String assignments) {
      return new Damage(what, test -> StoredBodies.of(test.mailbox).change(2, assignments));
    }

    @Override
    public String toString() {
      return what;
    }
  }

  /** {@code EncryptionContract} damages the other parts of a body. */
  static Stream<Damage> damages() {
    return Stream.of(
        Damage.flip("body", 17),
        Damage.change("row says that it is not encrypted", "e.encryption_key = NULL"),
        Damage.change("digest", "e.digest = CONCAT(LEFT(e.digest, 4), REPEAT('x', 28))"),
        Damage.change("sender", "e.sender = 'another-sender'"),
        new Damage("body of the same place in another mailbox", DamagedRecordIT::swapMailboxes));
  }

  @ParameterizedTest
  @MethodSource("damages")
  void damagedEnvelopeIsReportedAndNotChanged(Damage damage) {
    damage.action().accept(this);
    String owner = senderOfTheSecond();
    List<Map<String, Object>> before = rows();

    requireNamed(mailbox.pull(""));
    requireNamed(mailbox.pull("limit=2"));
    requireNamed(mailbox.drain(10));
    Refusals.require(mailbox.discard(owner, "m2", "OTHER"), 500, "STORAGE_DAMAGED");
    assertThat(mailbox.acknowledge(owner, "m2")).containsExactly("STORAGE_DAMAGED");
    assertThat(rows()).isEqualTo(before);

    assertThat(mailbox.count()).isEqualTo(3);
    assertThat(RestMailbox.ids(mailbox.pull("limit=1"))).containsExactly("m1");
    assertThat(RestMailbox.ids(mailbox.pull("after=2"))).containsExactly("m3");
  }

  @Test
  void acknowledgementFinalizesAllButTheDamagedEnvelope() {
    StoredBodies.of(mailbox).flip(2, 20);

    assertThat(mailbox.acknowledge(sender.id(), "m1", "m2", "m3", "m4", "m2"))
        .containsExactly(
            "COMMITTED", "STORAGE_DAMAGED", "COMMITTED", "NOT_FOUND", "STORAGE_DAMAGED");
    assertThat(mailbox.count()).isEqualTo(1);
    assertThat(mailbox.get().json().path("pendingCount").asInt()).isEqualTo(1);
  }

  @Test
  void acknowledgementWithTheSameKeySucceedsAfterTheRepair() {
    StoredBodies.of(mailbox).flip(2, 20);
    RestMailbox keyed = mailbox.as(domain.admin().withKey(TestDomain.unique("key")));
    assertThat(keyed.acknowledge(sender.id(), "m1", "m2"))
        .containsExactly("COMMITTED", "STORAGE_DAMAGED");

    StoredBodies.of(mailbox).flip(2, 20);

    assertThat(keyed.acknowledge(sender.id(), "m1", "m2"))
        .containsExactly("ALREADY_COMMITTED", "COMMITTED");
  }

  @Test
  void errorOfAPageNamesAllItsDamagedEnvelopes() {
    IntStream.of(1, 3).forEach(sequence -> StoredBodies.of(mailbox).flip(sequence, 20));

    Reply page = mailbox.pull("");

    assertThat(page.text("detail")).contains("sequence 1, 3.");
    assertThat(mailbox.pull("after=1&limit=1").expect(200).json().path("hasMore").asBoolean())
        .isTrue();
  }

  @Test
  void retriedSubmitOfADamagedEnvelopeIsADuplicate() {
    StoredBodies.of(mailbox).flip(2, 20);

    assertThat(
            mailbox.as(sender).submit("m2", BODY).expect(200).json().path("duplicate").asBoolean())
        .isTrue();
    Refusals.require(mailbox.as(sender).submit("m2", new byte[1]), 409, "MESSAGE_ID_CONFLICT");
  }

  @Test
  void changedBodyIsNotDeliveredEvenIfItIsNotEncrypted() {
    mailbox.put(Map.of("encrypted", false)).expect(200);
    mailbox.as(sender).submit("m4", BODY).expect(201);
    StoredBodies.of(mailbox).flip(4, 3);

    Refusals.require(mailbox.pull("after=3"), 500, "STORAGE_DAMAGED");
    Refusals.require(mailbox.drain(10), 500, "STORAGE_DAMAGED");
    assertThat(RestMailbox.ids(mailbox.drain(3))).containsExactly("m1", "m2", "m3");
  }

  private static void requireNamed(Reply reply) {
    Refusals.require(reply, 500, "STORAGE_DAMAGED");
    assertThat(reply.text("detail")).endsWith("sequence 2.");
    assertThat(reply.json().path("retryable").asBoolean()).isFalse();
  }

  private void swapMailboxes() {
    byte[] own = StoredBodies.of(mailbox).all().get(1).body();
    byte[] others = StoredBodies.of(other).all().get(1).body();
    StoredBodies.of(mailbox).change(2, "e.body = X'" + hex(others) + "'");
    StoredBodies.of(other).change(2, "e.body = X'" + hex(own) + "'");
    requireNamed(other.pull(""));
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  private String senderOfTheSecond() {
    return (String) rows().get(1).get("sender");
  }

  private List<Map<String, Object>> rows() {
    return Rows.select(
        "SELECT e.sequence, e.sender, HEX(e.body), HEX(e.digest), e.encryption_key, m.pending_count,"
            + " (SELECT COUNT(*) FROM tombstone t WHERE t.mailbox_id = m.id)"
            + " FROM envelope e JOIN mailbox m ON m.id = e.mailbox_id"
            + " JOIN domain d ON d.id = m.domain_id WHERE d.name = ? AND m.name = ?"
            + " ORDER BY e.sequence",
        mailbox.domain(),
        mailbox.name());
  }
}
