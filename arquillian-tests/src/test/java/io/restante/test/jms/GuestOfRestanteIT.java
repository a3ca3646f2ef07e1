package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static io.restante.test.jms.Guest.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.durability.Clients;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.JmsServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.jms.portable.ApartOnRestante;
import io.restante.test.queue.RestQueue;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applications on {@code RestanteDS} break neither their own transactions nor Restante. */
@OnJmsServer
class GuestOfRestanteIT extends GuestContract {
  private static final int LOCKED_ROWS = 6;

  /** These leave something in the session, or fail without ending the transaction. */
  private static final List<String> HARMLESS =
      List.of(
          "catalog",
          "networkTimeout",
          "sql:USE shop",
          "sql:SET @left = 1",
          "sql:SET sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES,ONLY_FULL_GROUP_BY'",
          "sql:SET time_zone = '+05:00'",
          "sql:SET STATEMENT max_statement_time = 5 FOR SET time_zone = '+06:00'",
          "sql:RELEASE SAVEPOINT missing",
          "sql:SET sql_select_limit = 0",
          "sql:SET foreign_key_checks = 0",
          "sql:SET innodb_lock_wait_timeout = 1",
          "sql:SET NAMES utf8mb4 COLLATE utf8mb4_swedish_ci",
          "sql:DO GET_LOCK(CONCAT('lock', CONNECTION_ID()), 0)",
          "sql:CREATE TEMPORARY TABLE shop.scratch (n INT)",
          "sql:SELECT * FROM shop.missing",
          "sql:INSERT INTO shop.booking (order_id) VALUES (NULL)",
          "sql:SET STATEMENT max_statement_time = 0.01 FOR SELECT COUNT(*) FROM restante.seq_1_to_1000000000 WHERE seq % 7 = 1",
          "work");

  /** After each of these, the transaction cannot commit. */
  private static final List<String> FATAL =
      List.of(
          "sql:ROLLBACK",
          "sql:ROLLBACK AND CHAIN",
          "rollback",
          "timeout",
          "sql:KILL CONNECTION_ID()");

  private OwnServer own;
  private Management management;

  @Override
  Guest deploy() {
    own = JmsServer.running();
    management = own.management(0);
    return new Guest(management, own.rootUri(0), ApartOnRestante.class);
  }

  @AfterAll
  @Override
  void stop() {
    super.stop();
    management.close();
  }

  @Override
  Connection database() throws SQLException {
    return own.openDatabase();
  }

  @Override
  int pool() {
    return 16;
  }

  @Override
  void assertStuck() {
    patiently()
        .until(
            () ->
                own.admin(0).get("/admin/beans").json().findValues("stuckDeliveries").stream()
                    .anyMatch(count -> count.asInt() > 0));
  }

  /** The first send to a queue reads grants and creates the queue, outside the transaction. */
  @Test
  void restAndFirstSendsWorkWhileApplicationsHoldAllConnections() {
    String text = TestDomain.unique("all");
    CompletableFuture<List<String>> outcomes =
        guest.startAll(all(text, pool(), "row|gate|send:" + text));
    List<String> gates = IntStream.range(0, pool()).mapToObj(i -> i + "-" + text).toList();
    gates.forEach(guest::awaitGate);

    try {
      roundTrip(RestQueue.in(TestDomain.newDomain(own.admin(0)), Map.of()));
      // These routes call the session beans of applications.
      own.admin(0).get("/domains/main/sagas/none").expect(404);
      own.admin(0)
          .post("/domains/main/inbox/none/dead/purge", Map.of("ids", List.of("m")))
          .expect(200);
    } finally {
      gates.forEach(guest::open);
    }

    assertThat(outcomes.join()).containsOnly(COMMITTED);
    assertThat(RestQueue.named(own.admin(0), "main", text).drain()).hasSize(pool());
  }

  @ParameterizedTest
  @CsvSource({
    "DO 1, true",
    "SELECT 1; SELECT 2, true",
    "START TRANSACTION; COMMIT, true",
    "CREATE OR REPLACE TABLE shop.staging (n INT); TRUNCATE TABLE shop.staging, true",
    "ROLLBACK, false",
    "ROLLBACK; INSERT INTO shop.booking (order_id) VALUES ('log'), false",
    "ROLLBACK; INSERT INTO shop.booking (order_id) VALUES ('log'); COMMIT, false"
  })
  void onlyARollbackInARoutineFailsTheCommit(String body, boolean commits) throws SQLException {
    String text = TestDomain.unique("routine");
    own.administerDatabase("CREATE OR REPLACE PROCEDURE shop.routine() BEGIN " + body + "; END");

    assertThat(guest.run(text, "row", "sql:CALL shop.routine()", "send"))
        .isEqualTo(commits ? COMMITTED : ROLLED_BACK);

    assertStored(text, commits ? List.of(text) : List.of());
  }

  /** {@code -Drestante.test.seed} repeats the actions of a run. */
  @Test
  void eachTransactionOfCarelessApplicationsIsWholeOrAbsentAndRestNeverFails() throws SQLException {
    long seed = Long.getLong("restante.test.seed", System.nanoTime());
    System.out.println("Seed of the careless applications: " + seed);
    Random random = new Random(seed);
    String ending = TestDomain.unique("careless");
    String clean = guest.run(ending, "session").split("\\|", 2)[0];
    long firstRow = newRows(LOCKED_ROWS);
    RestQueue other = RestQueue.in(TestDomain.newDomain(own.admin(0)), Map.of());
    List<String> committed = new ArrayList<>();
    try (Clients rest = new Clients()) {
      rest.repeat(() -> roundTrip(other));
      for (int round = 0; round < Soak.repeats(10, 100); round++) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 2 * pool(); i++) {
          lines.add("%d-%d-%s|%s".formatted(round, i, ending, actions(random, firstRow)));
        }
        List<String> outcomes = guest.startAll(lines).join();
        for (int i = 0; i < lines.size(); i++) {
          if (judge(lines.get(i), outcomes.get(i), clean)) {
            committed.add(lines.get(i).split("\\|", 2)[0]);
          }
        }
      }
      rest.finish();
    }

    assertThat(committed).hasSizeGreaterThan(100);
    assertStored(ending, committed);
  }

  private static String actions(Random random, long firstRow) {
    List<String> actions = new ArrayList<>(List.of("row", "send"));
    random.ints(random.nextInt(4), 0, HARMLESS.size()).forEach(i -> actions.add(HARMLESS.get(i)));
    if (random.nextInt(4) == 0) {
      random.ints(2, 0, LOCKED_ROWS).forEach(i -> actions.add("sql:" + lock(firstRow + i)));
    }
    Collections.shuffle(actions, random);
    if (random.nextInt(10) == 0) {
      actions.add(
          actions.indexOf("row") + 1 + random.nextInt(actions.size() - actions.indexOf("row")),
          FATAL.get(random.nextInt(FATAL.size())));
    }
    return "session|" + String.join("|", actions);
  }

  /** Returns true if the transaction has committed. Only its own faults may keep it from that. */
  private static boolean judge(String line, String outcome, String clean) {
    boolean isCommitted = outcome.endsWith(COMMITTED);
    boolean hasEnded =
        outcome.contains("caught 1213") || FATAL.stream().anyMatch(end -> line.contains("|" + end));
    if (!line.contains("|timeout")) {
      assertThat(outcome).as(line).startsWith(clean + "|");
    }
    assertThat(isCommitted).as("%s gave %s", line, outcome).isNotEqualTo(hasEnded);
    return isCommitted;
  }

  private static void roundTrip(RestQueue queue) {
    queue.enqueue(TestDomain.unique("m")).expect(201);
    queue.settle("ack", queue.take()).expect(200);
  }
}
