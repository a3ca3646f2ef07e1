package io.restante.test.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies are delivered as they were submitted, whether the mailbox encrypts them or not. */
class EncryptedBodyIT {

  private static final byte[] BODY = "a body to encrypt".getBytes(StandardCharsets.UTF_8);

  private TestDomain domain;
  private RestMailbox mailbox;
  private TestPrincipal sender;

  @BeforeEach
  void makeMailbox() {
    domain = TestDomain.newDomain();
    mailbox = domain.mailbox(Map.of("maxEnvelopeBytes", 4 << 20));
    sender = domain.sender();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4 << 20})
  void pullAndDrainReturnBodiesOfAnySize(int size) {
    byte[] body = new byte[size];
    new Random(size).nextBytes(body);
    mailbox.as(sender).submit("m", body).expect(201);

    assertThat(bodyOf(mailbox.pull(""))).isEqualTo(body);
    assertThat(bodyOf(mailbox.drain(1))).isEqualTo(body);
  }

  @Test
  void quotaDoesNotCountTheBytesThatEncryptionAdds() {
    RestMailbox small = domain.mailbox(Map.of("maxPendingBytes", 1_024, "maxEnvelopeBytes", 1_024));

    small.as(sender).submit("m", new byte[1_024]).expect(201);

    Refusals.require(small.as(sender).submit("n", new byte[1]), 429, "MAILBOX_FULL");
  }

  @Test
  void encryptionSettingAppliesToNewEnvelopesOnly() {
    assertThat(mailbox.get().json().path("encrypted").asBoolean()).isTrue();
    mailbox.as(sender).submit("first", BODY).expect(201);
    mailbox.put(Map.of("encrypted", false)).expect(200);
    mailbox.as(sender).submit("second", BODY).expect(201);
    mailbox.put(Map.of("encrypted", true)).expect(200);
    mailbox.as(sender).submit("third", BODY).expect(201);

    List<StoredBodies.StoredBody> stored = StoredBodies.of(mailbox).all();
    assertThat(stored.get(0).key()).isNotNull();
    assertThat(stored.get(0).body()).hasSize(BODY.length + StoredBodies.OVERHEAD);
    assertThat(stored.get(1).key()).isNull();
    assertThat(stored.get(1).body()).isEqualTo(BODY);
    assertThat(stored.get(2).key()).isEqualTo(stored.get(0).key());
    assertThat(mailbox.pullAll(1))
        .hasSize(3)
        .allSatisfy(
            envelope ->
                assertThat(Base64.getDecoder().decode(envelope.path("body").asText()))
                    .isEqualTo(BODY));
    assertThat(mailbox.acknowledge(sender.id(), "first", "second", "third"))
        .containsOnly("COMMITTED");
  }

  @Test
  void duplicateIsRecognizedAfterEncryptionIsTurnedOff() {
    mailbox.as(sender).submit("m", BODY).expect(201);
    mailbox.put(Map.of("encrypted", false)).expect(200);

    assertThat(
            mailbox.as(sender).submit("m", BODY).expect(200).json().path("duplicate").asBoolean())
        .isTrue();
    Refusals.require(mailbox.as(sender).submit("m", new byte[2]), 409, "MESSAGE_ID_CONFLICT");
  }

  @Test
  void storedAnswerWithBodiesIsEncryptedAndNamesItsKey() {
    mailbox.as(sender).submit("m", BODY).expect(201);
    long key = StoredBodies.of(mailbox).all().get(0).key();
    String name = TestDomain.unique("key");

    mailbox.as(domain.admin().withKey(name)).drain(1).expect(200);

    assertThat(
            Rows.count(
                "SELECT COUNT(*) FROM idempotency_record WHERE encrypted AND encryption_key = ?"
                    + " AND resource = ?",
                key,
                "mailboxes/" + mailbox.name()))
        .isEqualTo(1);
  }

  /**
   * If a digest could be computed without a key, a reader of the database could try all codes of
   * four digits.
   */
  @Test
  void storedDigestsRevealNeitherShortBodiesNorEqualOnes() {
    byte[] code = "4711".getBytes(StandardCharsets.UTF_8);
    RestMailbox plain = domain.mailbox(Map.of("encrypted", false));
    for (RestMailbox each : List.of(mailbox, plain)) {
      for (String id : List.of("pending", "finalized", "damaged")) {
        each.as(sender.client().withKey(id + each.name())).submit(id, code).expect(201);
      }
      each.as(sender.client().withKey("again" + each.name())).submit("pending", code).expect(200);
      assertThat(each.acknowledge(sender.id(), "finalized")).containsExactly("COMMITTED");
      StoredBodies.of(each).flip(3, 3);
      each.quarantine(3).expect(200);
    }

    assertThat(
            Rows.texts(
                "SELECT HEX(digest) FROM envelope WHERE sender = ?"
                    + " UNION ALL SELECT HEX(digest) FROM tombstone WHERE sender = ?"
                    + " UNION ALL SELECT HEX(digest) FROM quarantined_envelope WHERE sender = ?",
                sender.id(),
                sender.id(),
                sender.id()))
        .hasSize(6)
        .doesNotHaveDuplicates();
    assertThat(
            Rows.texts(
                "SELECT HEX(fingerprint) FROM idempotency_record WHERE resource IN (?, ?)",
                "mailboxes/" + mailbox.name(),
                "mailboxes/" + plain.name()))
        .hasSize(8)
        .doesNotHaveDuplicates();
    for (Map<String, Object> column :
        Rows.select(
            "SELECT table_name, column_name FROM information_schema.columns"
                + " WHERE table_schema = DATABASE() AND column_type = 'binary(32)'")) {
      assertThat(
              Rows.count(
                  "SELECT COUNT(*) FROM %s WHERE %s = UNHEX(SHA2(?, 256))"
                      .formatted(column.get("table_name"), column.get("column_name")),
                  code))
          .as(column.toString())
          .isZero();
    }
  }

  private static byte[] bodyOf(Reply page) {
    return Base64.getDecoder()
        .decode(page.expect(200).json().path("envelopes").get(0).path("body").asText());
  }
}
