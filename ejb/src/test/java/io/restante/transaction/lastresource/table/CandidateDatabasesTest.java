package io.restante.transaction.lastresource.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.error.ErrorCode;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CandidateDatabasesTest {
  private static final CommitId ID = CommitId.at(Instant.EPOCH);

  /**
   * A database that is down had the same id, another one, or was never used. An unused one may also
   * refuse the read, or lack the table.
   */
  @ParameterizedTest
  @CsvSource({
    "aborted committed, false, true",
    "same committed,    true,  true",
    "aborted aborted,   false, false",
    "copy aborted,      true,  false",
    "aborted other,     false, false",
    "aborted unused,    true,  unused",
    "aborted denied,    true,  denied",
    "aborted tableless, true,  false",
    "aborted unused,    false, unused",
    "aborted same copy, true,  same",
    "unused copy,       true,  unused",
    "copy,              true,  copy"
  })
  void abortNeedsEachDatabaseThatMayHaveTheCommit(
      String answers, boolean hasMarker, String result) {
    assertThat(probe(databases("Shop", answers), hasMarker)).isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource({
    "java:app/Shop,    aborted,   still starts",
    "java:app/Shop,    committed, true",
    "java:jboss/Shop,  aborted,   false"
  })
  void abortWaitsWhileTheServerMayStillDeployTheOriginal(
      String name, String answer, String result) {
    assertThat(probe(databases(name, answer).duringStart(), true)).contains(result);
  }

  private static CandidateDatabases databases(String name, String answers) {
    return new CandidateDatabases(
        name, Stream.of(answers.split(" ", -1)).map(CandidateDatabasesTest::candidate).toList());
  }

  private static String probe(CandidateDatabases databases, boolean hasMarker) {
    return databases
        .probe(
            new PreparedCommit(ID, "Shop", "same", "node", null, false)
                .withMarker(hasMarker ? ID : null))
        .thenApply(Object::toString)
        .exceptionally(failure -> failure.getCause().getMessage())
        .getNow("pending");
  }

  private static CompletableFuture<Boolean> refusal(String text, String state) {
    return CompletableFuture.failedFuture(
        new DecisionFailure(ErrorCode.UNSUPPORTED_CAPABILITY, text, new SQLException(text, state)));
  }

  private static CandidateDatabases.Candidate candidate(String answer) {
    return new CandidateDatabases.Candidate(
        commit ->
            switch (answer) {
              case "committed", "aborted" ->
                  CompletableFuture.completedFuture(answer.equals("committed"));
              case "copy" -> CompletableFuture.failedFuture(new MissingDecision(answer));
              case "denied" -> refusal(answer, "42501");
              case "tableless" -> refusal(answer, "42P01");
              default -> CompletableFuture.failedFuture(DecisionFailure.outage(answer));
            },
        () ->
            switch (answer) {
              case "unused", "denied", "tableless" -> null;
              case "other" -> answer;
              default -> "same";
            });
  }
}
