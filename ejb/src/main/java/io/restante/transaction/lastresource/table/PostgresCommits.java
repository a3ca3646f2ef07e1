package io.restante.transaction.lastresource.table;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Objects;
import java.util.Optional;

/**
 * Makes a commit of PostgreSQL reliable enough to serve as a decision. Each setting ends with its
 * transaction.
 */
final class PostgresCommits {
  /**
   * Expressions for each transaction that writes a decision. They keep stronger settings.
   *
   * <ul>
   *   <li>The commit is flushed, as that of XA always is.
   *   <li>The server ends the transaction of a lost node, whose lock would stop each probe. The
   *       limit exceeds the 30 seconds that a preparation may take.
   *   <li>The server sends the warning that {@link #doubt} needs.
   * </ul>
   */
  static final String SETTINGS =
      """
      CASE WHEN current_setting('synchronous_commit') = 'off'
        THEN set_config('synchronous_commit', 'local', true) END,
      CASE WHEN current_setting('idle_in_transaction_session_timeout')::interval
          NOT BETWEEN '1ms' AND '45s'
        THEN set_config('idle_in_transaction_session_timeout', '45s', true) END,
      CASE WHEN current_setting('client_min_messages') = 'error'
        THEN set_config('client_min_messages', 'warning', true) END
      """;

  /**
   * Lets the commit wait for the synchronous standby, if there is one. A probe cannot know whether
   * the application has asked for that in its transaction.
   */
  static final String WAIT_FOR_STANDBY =
      """
      CASE WHEN current_setting('synchronous_commit') <> 'remote_apply'
        THEN set_config('synchronous_commit', 'on', true) END
      """;

  private PostgresCommits() {}

  /**
   * Returns a failure if a commit had a warning. If its wait for the standby is cancelled,
   * PostgreSQL reports a success, with a warning that has no state of its own.
   */
  static Optional<SQLException> doubt(SQLWarning first) {
    for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
      if (Objects.toString(warning.getSQLState(), "").startsWith("01")) {
        return Optional.of(
            new SQLException(
                "Its synchronous standby has not confirmed a commit",
                DecisionFailure.UNKNOWN_OUTCOME));
      }
    }
    return Optional.empty();
  }
}
