package io.restante.client.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.session.key.StorageKeys;
import io.restante.client.session.store.SessionStore;
import io.restante.client.session.store.StoreFile;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;

/**
 * Writes the store that {@link ReleasedStoreTest} opens. It has rows in each table, and a key
 * rotation that is half done. Compile the tests, and run this class with the jars of a release:
 *
 * <pre>
 * java -Dorg.sqlite.tmpdir=client/sessions/target \
 *   -cp ".ci/target/released/RELEASE/*:client/sessions/target/test-classes:SQLITE_JDBC_JAR" \
 *   io.restante.client.session.StoreFixture compatibility/RELEASE/client
 * </pre>
 */
final class StoreFixture {
  static final String STORE = "session-store.db";
  static final String KEYS = "session-store.p12";
  static final Instant WRITTEN = Instant.parse("2030-01-01T00:00:00Z");
  static final UUID COMMITTED = new UUID(0, 1);
  static final UUID DISCARDED = new UUID(0, 2);
  static final UUID PENDING = new UUID(0, 3);

  private StoreFixture() {}

  static Path folderOf(String release) {
    return Path.of("..", "..", "compatibility", release, "client");
  }

  static StorageKeys keysIn(Path folder) {
    return StorageKeys.pkcs12(folder.resolve(KEYS), "fixture".toCharArray());
  }

  public static void main(String[] args) throws Exception {
    Path folder = Path.of(args[0]);
    SessionStore store =
        SessionStore.open(StoreFile.connect(folder.resolve(STORE)), keysIn(folder), () -> WRITTEN);
    try (SecureMessageClient chat =
        SecureMessageClient.builder(OfflineClient.INSTANCE)
            .protocol(new CountingProtocol())
            .store(() -> store)
            .open()) {
      store.state().requireOwner(MailboxAddress.of("owner"));
      receive(store, "alice", COMMITTED, "committed");
      receive(store, "alice", DISCARDED, "discarded");
      receive(store, "alice", PENDING, "pending");
      receive(store, "bob", PENDING, "from bob");
      chat.commit("alice", COMMITTED);
      chat.discard("alice", DISCARDED, DiscardReason.UNSUPPORTED_CONTENT);
      chat.reset("bob");
      chat.send("alice", "submitted".getBytes(UTF_8));
      chat.send("alice", "stored".getBytes(UTF_8));
      new Encryptor(store, new CountingProtocol()).next("alice", () -> 0);
      chat.rotateKeys();
      chat.resumeRotation(3);
    }
  }

  private static void receive(SessionStore store, String sender, UUID id, String text) {
    long sequence = store.state().position() + 1;
    byte[] body = new Frame(id, text.getBytes(UTF_8)).toBytes();
    new Receiver(store, new CountingProtocol(), peer -> {})
        .receive(
            new PendingEnvelope(
                sender,
                "envelope-" + sequence,
                sequence,
                EnvelopeKind.MESSAGE,
                WRITTEN,
                null,
                1,
                null,
                body,
                false))
        .accept(new SessionListener() {});
  }
}
