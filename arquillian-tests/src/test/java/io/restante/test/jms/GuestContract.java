package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static io.restante.test.jms.Guest.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What an application may do in its transaction, with the same result on Artemis and Restante. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class GuestContract {
  static final String ROLLED_BACK = "RollbackException";

  Guest guest;

  abstract Guest deploy();

  abstract Connection database() throws SQLException;

  /** Returns the number of connections of {@code RestanteDS}. */
  abstract int pool();

  @BeforeAll
  void start() {
    guest = deploy();
  }

  @AfterAll
  void stop() {
    if (guest != null) {
      guest.close();
    }
  }

  @Test
  void commitFailsAfterACaughtDeadlock() throws SQLException {
    String text = TestDomain.unique("deadlock");
    long first = newRows(2);
    CompletableFuture<String> outcome;
    try (Connection other = database();
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      // The server rolls back the transaction that has written less.
      statement.execute("INSERT INTO shop.booking (order_id) SELECT 'other' FROM seq_1_to_50");
      statement.execute(lock(first + 1));
      outcome =
          guest.start(text, "row", "sql:" + lock(first), "gate", "sql:" + lock(first + 1), "send");
      guest.awaitGate(text);
      guest.open(text);
      statement.execute(lock(first));
      other.rollback();
    }

    assertThat(outcome.join()).startsWith("caught 1213|").doesNotEndWith(COMMITTED);
    assertStored(text, List.of());
  }

  @Test
  void caughtErrorOfOneStatementKeepsTheTransaction() {
    String text = TestDomain.unique("caught");

    assertThat(guest.run(text, "row", "sql:SELECT * FROM shop.missing", "send"))
        .isEqualTo("caught 1146|" + COMMITTED);
    assertStored(text, List.of(text));
  }

  @Test
  void applicationUsesItsOwnSchemaAndTheNextOneGetsACleanConnection() {
    String text = TestDomain.unique("catalog");
    String clean = guest.run(text, "session");
    assertThat(clean).startsWith("restante ").endsWith(COMMITTED);

    assertThat(guest.run(text, "catalog", "send", "rowInSchema", "sql:SET @left = 1"))
        .isEqualTo(COMMITTED);

    assertStored(text, List.of(text));
    assertThat(guest.startAll(all(text, pool(), "session|work")).join()).containsOnly(clean);
  }

  @Test
  void moreThreadsThanConnectionsAllCommit() {
    String text = TestDomain.unique("threads");
    List<String> transactions = all(text, pool() * 5 / 2, "row|work|send");

    assertThat(guest.startAll(transactions).join()).containsOnly(COMMITTED);

    assertStored(text, transactions.stream().map(line -> line.split("\\|", 2)[0]).toList());
  }

  @Test
  void commitOfASessionThrowsWhatSpringExpects() {
    assertThat(guest.run("unused", "commitSession"))
        .isEqualTo("TransactionInProgressException|" + COMMITTED);
  }

  @Test
  void factoryThatIsNotTransactionalSendsDespiteARollback() {
    String text = TestDomain.unique("apart");

    assertThat(guest.run(text, "row", "send", "sendApart", "rollback")).isEqualTo(ROLLED_BACK);

    assertThat(take(text)).containsExactly(text);
    assertThat(Application.rows(this::database, text)).isEmpty();
  }

  @Test
  void messageComesAgainAtTheTimeoutWhileItsBeanStillHangs() {
    String text = TestDomain.unique("hangs");
    guest.run(text, "sendToBean");

    guest.awaitGate(text + "-2");

    guest.open(text + "-2");
    assertStuck();
    IntStream.rangeClosed(1, 10).forEach(attempt -> guest.open(text + "-" + attempt));
  }

  /** Checks how the system shows a delivery that outlives its transaction. */
  void assertStuck() {}

  @Test
  void delayOfASendWinsOverAnOldPropertyOfArtemis() {
    String text = TestDomain.unique("later");
    long begun = System.nanoTime();

    guest.run(text, "sendLater");

    patiently().until(() -> !take(text).isEmpty());
    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofSeconds(4));
  }

  @Test
  void notInIsUnknownForANumber() {
    String text = TestDomain.unique("number");
    guest.run(text, "send");

    assertThat(guest.take("n NOT IN ('a')")).isEmpty();
    assertThat(guest.take("n = 5")).contains(text);
  }

  /** Inserts rows that transactions can lock, and returns the first id. */
  final long newRows(int count) throws SQLException {
    try (Connection connection = database();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "INSERT INTO shop.booking (order_id) VALUES ('lock')" + ", ('lock')".repeat(count - 1));
      try (ResultSet row = statement.executeQuery("SELECT LAST_INSERT_ID()")) {
        row.next();
        return row.getLong(1);
      }
    }
  }

  static String lock(long id) {
    return "SELECT id FROM shop.booking WHERE id = %d FOR UPDATE".formatted(id);
  }

  static List<String> all(String ending, int count, String actions) {
    return IntStream.range(0, count).mapToObj(i -> i + "-" + ending + "|" + actions).toList();
  }

  /** Requires one row and one message for each text, and no other ones with their ending. */
  final void assertStored(String ending, List<String> texts) {
    List<String> messages = new ArrayList<>();
    patiently()
        .until(
            () -> {
              messages.addAll(take(ending));
              return messages.size() >= texts.size();
            });
    assertThat(Application.rows(this::database, ending)).containsExactlyInAnyOrderElementsOf(texts);
    assertThat(messages).containsExactlyInAnyOrderElementsOf(texts);
  }

  private List<String> take(String ending) {
    return guest.take("").stream().filter(text -> text.endsWith(ending)).toList();
  }
}
