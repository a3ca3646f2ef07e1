package io.restante.engine.command;

import java.util.Optional;

/** Another way for all writes that wait for the commit of a caller's transaction. */
public interface AlternativeCommitPath {
  /** Follows the flush of JPA. Returns true if it has taken the writes, so that no command runs. */
  boolean take();

  /** Returns why it has not taken the writes although the transaction has another datasource. */
  Optional<String> obstacle();
}
