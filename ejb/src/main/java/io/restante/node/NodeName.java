package io.restante.node;

import io.restante.platform.config.SettingsReader;
import java.util.Optional;
import java.util.Properties;

/**
 * The name of a node, which must differ from that of each other node of the database.
 *
 * <p>A standalone server has the name of the transaction manager's node identifier ({@code
 * 50-transactions.cli}). If that would be too long, the launcher shortens it, and passes the whole
 * name in a property. In a managed domain, the servers of a host share their environment. So a
 * server there has the name that WildFly gives it, such as {@code primary:server-one}.
 *
 * @param setting the setting with which an administrator gives one node another name
 * @param warning a sentence for the log if a setting has no effect
 */
record NodeName(String value, String setting, Optional<String> warning) {
  private static final String PROPERTY = "restante.node.name";
  private static final String VARIABLE = "RESTANTE_NODE";

  /**
   * @param identifier the node identifier, which is the name unless a setting gives one
   */
  static NodeName read(SettingsReader settings, Properties system, String identifier) {
    Optional<String> chosen = settings.text(PROPERTY);
    Optional<String> variable = settings.text(VARIABLE);
    if (!isInManagedDomain(system)) {
      String name =
          chosen.or(() -> settings.text("jboss.tx.node.id")).or(() -> variable).orElse(identifier);
      return new NodeName(name, VARIABLE, Optional.empty());
    }
    String name = chosen.orElseGet(() -> system.getProperty("jboss.node.name"));
    String warning =
        ("%s has no effect in a managed domain. This node is named %s. To rename it, give its"
                + " server the system property %s.")
            .formatted(VARIABLE, name, PROPERTY);
    return new NodeName(name, PROPERTY, variable.map(any -> warning));
  }

  /**
   * WildFly gives each server of a domain the first property. A standalone server may have it from
   * shared JVM options, but {@code standalone.sh} also sets the second property.
   */
  private static boolean isInManagedDomain(Properties system) {
    return system.containsKey("jboss.domain.base.dir") && !system.containsKey("[Standalone]");
  }
}
