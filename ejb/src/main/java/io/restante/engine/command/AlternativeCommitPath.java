package io.restante.engine.command;

import java.util.Optional;

/**
 * Can take over all deferred writes when a caller's transaction commits, for example as a
 * {@linkplain io.restante.engine.prepared.PreparedCommit prepared commit}. If it does, {@link
 * DeferredCommands} runs none of them in that transaction.
 */
public interface AlternativeCommitPath {
  /** Follows the flush of JPA. Returns true if it has taken the writes, so that no command runs. */
  boolean take();

  /** Returns why it has not taken the writes although the transaction has another datasource. */
  Optional<String> obstacle();
}
