package io.restante.access.service;

import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.database.TransactionRetry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Creates the first administrator from {@code RESTANTE_ADMIN_TOKEN}, if it is set. There is no
 * default token. If two nodes start with the same token at the same time, they create one
 * administrator: the second transaction waits for the first one, and then finds the token.
 */
@ApplicationScoped
public class AdministratorBootstrap {
  private static final Logger LOG = Logger.getLogger(AdministratorBootstrap.class);
  private static final int MIN_LENGTH = 24;

  @Inject private SettingsReader settings;
  @Inject private PrincipalService principals;
  @Inject private TransactionRetry retry;

  private Optional<String> token;

  /** Reads the setting. Does not need the database. */
  public void configure() {
    token = settings.text("restante.admin.token");
    if (token.filter(text -> !isStrong(text)).isPresent()) {
      throw new ConfigurationException(
          "restante.admin.token",
          "(not shown)",
          SecretToken.PREFIX + " and at least 20 random characters");
    }
  }

  /** Creates the administrator, unless the token exists or has existed. */
  public void makeAdministrator() {
    if (token.isPresent() && !retry.call(() -> principals.ensureAdministrator(token.get()))) {
      LOG.warn(
          "The token in restante.admin.token gives no access: it is revoked or expired, or its"
              + " principal was disabled or erased. Remove the setting, which usually comes from"
              + " RESTANTE_ADMIN_TOKEN or RESTANTE_ADMIN_TOKEN_FILE. To create another"
              + " administrator, start with a new token.");
    }
  }

  private static boolean isStrong(String token) {
    return token.startsWith(SecretToken.PREFIX) && token.length() >= MIN_LENGTH;
  }
}
