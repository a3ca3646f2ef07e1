package io.restante.jms;

import java.util.Objects;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Tells whether the connection factories of a deployment join the JTA transaction despite {@code
 * NoTransaction}, as all factories did in release 4. The setting {@code
 * restante.jms.transactional-archives} lists these deployments. WildFly does not show whether
 * {@code NoTransaction} is a choice or a default.
 */
final class TransactionalArchives {
  private static final Logger LOG = Logger.getLogger(TransactionalArchives.class);
  private static final String SETTING = "restante.jms.transactional-archives";
  private static final String VARIABLE = "RESTANTE_JMS_TRANSACTIONAL_ARCHIVES";

  private TransactionalArchives() {}

  /** Returns true if the setting names the archive that this thread deploys. Otherwise, warns. */
  static boolean includeOrWarn() {
    // A part of an EAR has a name such as deployment.shop.ear.orders.war.
    String archive =
        Objects.toString(Thread.currentThread().getContextClassLoader().getName(), "")
            .replaceFirst("^deployment[.]", "")
            .replaceFirst("[.]ear[.].*", ".ear");
    String names = System.getProperty(SETTING, System.getenv().getOrDefault(VARIABLE, ""));
    boolean isIncluded =
        Stream.of(names.split(",", 0))
            .filter(name -> !name.isBlank())
            .map(String::strip)
            .anyMatch(name -> name.equals("*") || name.equals(archive));
    if (!isIncluded) {
      LOG.warnf(
          "The archive %s defines a connection factory with NoTransaction, the default of @ConnectionFactoryDefinition, or with transactional = false. A rollback undoes none of its sends and receives. If the factory must follow the transaction, as in release 4, add the archive to the system property %s, or define transactionSupport = XATransaction.",
          archive, SETTING);
    }
    return isIncluded;
  }
}
