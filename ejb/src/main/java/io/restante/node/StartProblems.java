package io.restante.node;

import io.restante.platform.config.SettingsReader;
import io.restante.platform.database.DatabaseErrors;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Describes in one sentence why this node does not start. */
@ApplicationScoped
public class StartProblems {
  @Inject private SettingsReader settings;

  /**
   * Returns the exception that stops the deployment. {@code restante.ear.failed} has its message.
   */
  RuntimeException refusal(RuntimeException failure) {
    return DatabaseErrors.isLoginRefused(failure)
        ? new IllegalStateException(describe(failure))
        : failure;
  }

  /**
   * Returns the reason, with the address and the user of the database if there is no connection.
   * Messages about connections contain no stored data.
   */
  String describe(RuntimeException failure) {
    String reason = DatabaseErrors.message(failure);
    if (DatabaseErrors.isLoginRefused(failure)) {
      return "The database %s refuses the user %s: %s. Correct RESTANTE_DB_URL, RESTANTE_DB_USER or"
              .formatted(url(), user(), reason)
          + " RESTANTE_DB_PASSWORD. If they are right, run restantectl preflight.";
    }
    // With this mode, Connector/J's first statement sets the variable to NULL.
    if (reason.contains("'session_track_system_variables'")) {
      return ("The database %s cannot be used: %s. Remove EMPTY_STRING_IS_NULL from the sql_mode of"
              + " the server.")
          .formatted(url(), reason);
    }
    return DatabaseErrors.isOfWholeDatabase(failure)
        ? "The database %s cannot be used: %s.".formatted(url(), reason)
        : reason;
  }

  /** The defaults are those of {@code 20-datasource.cli}. Parameters may contain a password. */
  private String url() {
    return settings
        .text("RESTANTE_DB_URL")
        .orElse("jdbc:mariadb://127.0.0.1:3306/restante")
        .replaceFirst("\\?.*", "");
  }

  private String user() {
    return settings.text("RESTANTE_DB_USER").orElse("restante");
  }
}
