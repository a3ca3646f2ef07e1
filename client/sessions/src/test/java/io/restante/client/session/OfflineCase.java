package io.restante.client.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.session.key.StorageKeys;
import io.restante.client.session.store.SessionStore;
import io.restante.client.session.store.StoreException;
import io.restante.client.session.store.StoreFile;
import io.restante.error.ErrorCode;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests of a client with a real store, but without threads and without a server. They pass
 * envelopes in and out themselves.
 */
abstract class OfflineCase {
  static final String ALICE = "alice";
  static final String BOB = "bob";

  final WriteFaults faults = new WriteFaults();
  final List<String> events = new CopyOnWriteArrayList<>();
  @TempDir Path directory;
  CountingProtocol protocol = new CountingProtocol();
  StorageKeys keys = StorageKeys.inMemory();
  Instant now = Instant.parse("2030-01-01T00:00:00Z");
  Connection connection;
  SessionStore store;
  SecureMessageClient chat;

  private final SessionListener recorder =
      new SessionListener() {
        @Override
        public void acknowledged(String peer, UUID id) {
          events.add("acknowledged " + id);
        }

        @Override
        public void alreadyCommitted(String sender, UUID id) {
          events.add("committed");
        }

        @Override
        public void alreadyDiscarded(String sender, UUID id, DiscardReason reason) {
          events.add("discarded " + reason);
        }

        @Override
        public void collided(String sender) {
          events.add("collided");
        }

        @Override
        public void rejected(EnvelopeIdentity envelope, Exception failure) {
          events.add(
              failure instanceof StoreException refusal ? refusal.code().name() : "rejected");
        }
      };

  Connection connect() {
    return StoreFile.connect(directory.resolve("chat.db"));
  }

  @BeforeEach
  void open() {
    connection = connect();
    store = SessionStore.open(faults.around(connection), faults.around(keys), () -> now);
    chat =
        SecureMessageClient.builder(OfflineClient.INSTANCE)
            .protocol(protocol)
            .store(() -> store)
            .open();
  }

  @AfterEach
  void close() {
    chat.close();
  }

  void restart() {
    close();
    open();
  }

  /** Continues with a copy of the store and the keys that a released client has written. */
  void openCopy(Path fixture) throws IOException {
    close();
    Files.copy(
        fixture.resolve(StoreFixture.STORE),
        directory.resolve("chat.db"),
        StandardCopyOption.REPLACE_EXISTING);
    Files.copy(fixture.resolve(StoreFixture.KEYS), directory.resolve(StoreFixture.KEYS));
    keys = StoreFixture.keysIn(directory);
    open();
  }

  UUID receive(String sender, String text) {
    UUID id = UUID.randomUUID();
    receive(sender, id, text);
    return id;
  }

  void receive(String sender, UUID id, String text) {
    receiveBody(sender, new Frame(id, text.getBytes(UTF_8)).toBytes());
  }

  void receiveBody(String sender, byte[] body) {
    arrive(sender, UUID.randomUUID().toString(), EnvelopeKind.MESSAGE, body);
  }

  void receiveAck(String messageId) {
    arrive("acknowledger", messageId, EnvelopeKind.ACK, null);
  }

  void arrive(String sender, String messageId, EnvelopeKind kind, byte[] body) {
    long sequence = store.state().position() + 1;
    arrive(new PendingEnvelope(sender, messageId, sequence, kind, now, null, 1, null, body, false));
  }

  void arrive(PendingEnvelope envelope) {
    new Receiver(store, protocol, peer -> {}).receive(envelope).accept(recorder);
  }

  UUID send(String peer, String text) {
    return chat.send(peer, text.getBytes(UTF_8));
  }

  Encryptor.Envelope encryptFirst(String peer) throws IOException, GeneralSecurityException {
    return new Encryptor(store, protocol).next(peer, () -> 0).orElseThrow();
  }

  List<String> pending() {
    return texts(chat.pendingReceived(null, 100, null));
  }

  int dueAcknowledgements() {
    return store.envelopes().due(100).size();
  }

  void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  void damage(String table, String condition) throws SQLException {
    execute("UPDATE " + table + " SET content = unhex(hex(content) || '00') WHERE " + condition);
  }

  /** Returns all values of all rows as text. */
  List<String> query(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          values.add(
              rows.getObject(i) instanceof byte[] bytes
                  ? HexFormat.of().formatHex(bytes)
                  : rows.getString(i));
        }
      }
    }
    return values;
  }

  Map<String, List<String>> allRows() throws SQLException {
    Map<String, List<String>> tables = new HashMap<>();
    for (String table : query("SELECT name FROM sqlite_schema WHERE type = 'table'")) {
      tables.put(table, query("SELECT * FROM " + table));
    }
    return tables;
  }

  static List<String> texts(PendingPage<SecureMessage> page) {
    return page.map(message -> new String(message.plaintext(), UTF_8)).messages();
  }

  static void assertFails(ErrorCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            StoreException.class, failure -> assertThat(failure.code()).isEqualTo(code));
  }

  /** Starts both calls at the same time, and returns their results as text. */
  static String race(Callable<?> first, Callable<?> second) throws Exception {
    CyclicBarrier start = new CyclicBarrier(2);
    FutureTask<?> other =
        new FutureTask<>(
            () -> {
              start.await();
              return second.call();
            });
    new Thread(other).start();
    start.await();
    return first.call() + " " + other.get();
  }
}
