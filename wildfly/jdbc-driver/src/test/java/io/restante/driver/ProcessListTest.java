package io.restante.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.driver.FakeServer.Doing;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the watchdog concludes from the sessions of a server. */
class ProcessListTest {
  private static final DatabaseSessionId SESSION = new DatabaseSessionId(7, "app:40001", "first");

  private final FakeServer server = new FakeServer();

  @ParameterizedTest
  @CsvSource({
    "A_STATEMENT, 3600000, true",
    "NOTHING, 1999, true",
    "NOTHING, 2000, false",
    "SENDING, 10000, false"
  })
  void sessionWorksWhileItsStatementRunsOrItsAnswerMayStillArrive(
      Doing doing, long millis, boolean works) throws SQLException {
    server.add(SESSION, doing, millis);

    assertThat(server.list().isWorking(SESSION)).isEqualTo(works);
  }

  @ParameterizedTest
  @CsvSource({"NOTHING, 5000, true", "NOTHING, 4999, false", "A_STATEMENT, 9000, false"})
  void sessionThatWasUsedSinceATimeIsNotIdleForIt(Doing doing, long millis, boolean idle)
      throws SQLException {
    server.add(SESSION, doing, millis);

    assertThat(server.list().isIdleFor(SESSION, Duration.ofSeconds(5))).isEqualTo(idle);
  }

  @Test
  void sessionThatTheServerLacksNeitherWorksNorIsIdle() throws SQLException {
    server.add(new DatabaseSessionId(8, "app:40002", "first"), Doing.A_STATEMENT, 0);

    assertThat(server.list().isWorking(SESSION)).isFalse();
    assertThat(server.list().isIdleFor(SESSION, Duration.ZERO)).isFalse();
  }

  @Test
  void sessionInARoutineOfAnotherDefinerWorks() throws SQLException {
    server.hides = true;
    assertThat(server.list().isWorking(SESSION)).isTrue();
    assertThat(server.list().kill(SESSION)).isFalse();

    server.add(new DatabaseSessionId(SESSION.id(), "localhost", "first"), Doing.A_STATEMENT, 9_000);
    assertThat(server.list().isWorking(SESSION)).isTrue();

    server.run = "second";
    assertThat(server.list().isWorking(SESSION)).isFalse();
  }

  /** After a restart or a failover, another client has the id. */
  @Test
  void sessionOfAnotherClientWithTheSameIdIsNotEnded() throws SQLException {
    server.run = "second";
    server.add(new DatabaseSessionId(SESSION.id(), "app:40002", "second"), Doing.NOTHING, 60_000);

    server.list().kill(SESSION);

    assertThat(server.executed).isEmpty();
  }

  @Test
  void sessionIsEndedUnlessItCountsAsThatOfADefiner() throws SQLException {
    server.add(SESSION, Doing.NOTHING, 60_000);
    ProcessList list = server.list();

    server.failure = new SQLException("Unknown thread id: 7", "HY000", 1094);
    assertThat(list.kill(SESSION)).isTrue();
    assertThat(server.executed).containsExactly("KILL CONNECTION 7");

    server.failure = new SQLException("You are not owner of thread 7", "HY000", 1095);
    assertThat(list.kill(SESSION)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, true", "0, false", ", false"})
  void waitForGaleraIsSwitchedOffOnlyIfItIsOn(Integer syncWait, boolean switched)
      throws SQLException {
    server.syncWait = syncWait;

    server.list();

    assertThat(server.executed.contains("SET SESSION wsrep_sync_wait = 0")).isEqualTo(switched);
  }
}
