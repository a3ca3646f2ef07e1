package io.restante.transaction.lastresource.table;

import io.restante.engine.prepared.PreparedCommit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Looks up the outcome of a {@linkplain PreparedCommit prepared commit} in all databases behind one
 * JNDI name. Each deployment can have its own, and some may be copies of each other. So one answer
 * "committed" decides, but "aborted" needs the answer of each database that may have had the
 * transaction.
 */
record CandidateDatabases(String name, List<Candidate> candidates) implements DecisionLookup {
  /**
   * @param lastId returns the id that the database had at its last use, or null
   */
  record Candidate(DecisionLookup decisions, Supplier<String> lastId) {
    /** A database whose id is unknown may be the original, unless it has no table of decisions. */
    private boolean mayHave(PreparedCommit commit, Throwable failure) {
      String id = lastId.get();
      return id == null ? !DecisionFailure.isOfMissingTable(failure) : id.equals(commit.database());
    }
  }

  /** Adds the databases of the deployments that a starting server may still lack. */
  CandidateDatabases duringStart() {
    Candidate missing =
        new Candidate(
            commit ->
                CompletableFuture.failedFuture(
                    DecisionFailure.outage(
                        "The server still starts, so it may lack a datasource %s."
                            .formatted(name))),
            () -> null);
    return name.matches("java:(app|module|comp)/.*")
        ? new CandidateDatabases(
            name, Stream.concat(Stream.of(missing), candidates.stream()).toList())
        : this;
  }

  @Override
  public CompletableFuture<Boolean> probe(PreparedCommit commit) {
    List<CompletableFuture<Boolean>> answers =
        candidates.stream().map(each -> each.decisions().probe(commit)).toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
        .handle((all, anyFailure) -> decide(commit, answers));
  }

  private boolean decide(PreparedCommit commit, List<CompletableFuture<Boolean>> answers) {
    Throwable reason = new MissingDecision("This node has no datasource %s.".formatted(name));
    boolean isAborted = false;
    boolean lacksAnswer = false;
    for (int i = 0; i < answers.size(); i++) {
      try {
        if (answers.get(i).join()) {
          return true;
        }
        isAborted = true;
      } catch (CompletionException failed) {
        Throwable failure = failed.getCause();
        boolean isNeeded =
            !(failure instanceof MissingDecision) && candidates.get(i).mayHave(commit, failure);
        lacksAnswer |= isNeeded;
        if (isNeeded || reason instanceof MissingDecision) {
          reason = failure;
        }
      }
    }
    if (!isAborted || lacksAnswer) {
      throw new CompletionException(reason);
    }
    return false;
  }
}
