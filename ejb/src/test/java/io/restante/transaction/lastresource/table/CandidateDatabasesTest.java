package io.restante.transaction.lastresource.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CandidateDatabasesTest {
  private static final CommitId ID = CommitId.at(Instant.EPOCH);

  /** A database that is down had the same id, another one, or was never used. */
  @ParameterizedTest
  @CsvSource({
    "aborted committed, false, true",
    "same committed,    true,  true",
    "aborted aborted,   false, false",
    "copy aborted,      true,  false",
    "aborted other,     false, false",
    "aborted unused,    true,  false",
    "aborted unused,    false, unused",
    "aborted same copy, true,  same",
    "unused copy,       true,  unused",
    "copy,              true,  copy"
  })
  void abortNeedsEachDatabaseThatMayHaveTheCommit(
      String answers, boolean hasMarker, String result) {
    CandidateDatabases databases =
        new CandidateDatabases(
            "Shop",
            Stream.of(answers.split(" ", -1)).map(CandidateDatabasesTest::candidate).toList());

    assertThat(
            databases
                .probe(
                    new PreparedCommit(
                        ID, "Shop", "same", "node", null, false, hasMarker ? ID : null))
                .thenApply(Object::toString)
                .exceptionally(failure -> failure.getCause().getMessage()))
        .isCompletedWithValue(result);
  }

  private static CandidateDatabases.Candidate candidate(String answer) {
    return new CandidateDatabases.Candidate(
        commit ->
            switch (answer) {
              case "committed", "aborted" ->
                  CompletableFuture.completedFuture(answer.equals("committed"));
              case "copy" -> CompletableFuture.failedFuture(new MissingDecision(answer));
              default -> CompletableFuture.failedFuture(DecisionFailure.outage(answer));
            },
        () ->
            switch (answer) {
              case "unused" -> null;
              case "other" -> answer;
              default -> "same";
            });
  }
}
