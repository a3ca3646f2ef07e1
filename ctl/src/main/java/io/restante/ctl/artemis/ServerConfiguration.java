package io.restante.ctl.artemis;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the messaging and the datasources of a server, and of the files that deploy such resources.
 */
record ServerConfiguration(
    Expressions values, Destinations destinations, Report report, ServerFactories factories) {
  static final String PLAIN_FACTORY = "java:/ConnectionFactory";
  static final String STAYS_ON_ARTEMIS =
      "This factory stays with Artemis, so no bean gets its messages. Use java:/JmsXA or an injected JMSContext. For sessions that ignore JTA, use java:/restante/LocalConnectionFactory.";
  static final String NEEDS_LOCAL_JMS =
      "The switch gives this factory to Restante, where it refuses setMessageListener. With RESTANTE_LOCAL_JMS=false, or if you move one application at a time, it stays with Artemis, and no bean gets its messages.";
  static final String SECOND_RESOURCE =
      "Leave it as it is. In a transaction with messages of Restante, it is a second resource. That transaction then needs XA for its datasources.";
  static final String NO_SELECTOR =
      "A queue keeps each message. Send only matching ones, or use a topic with a group that has this selector.";

  private static final List<String> DATABASES =
      List.of("postgresql", "mariadb", "mysql", "oracle", "sqlserver", "db2", "h2");

  private static final Pattern EMBEDDED_H2 = Pattern.compile("jdbc:h2:(?!tcp:|ssl:)");
  private static final List<String> TESTED_DATABASES = List.of("postgresql", "mariadb", "h2");

  ServerConfiguration(Expressions values, Destinations destinations, Report report) {
    this(values, destinations, report, new ServerFactories(values, report));
  }

  /**
   * Returns true if an adapter, a connector or a JNDI name belongs to a broker that Restante does
   * not replace.
   */
  boolean isOfOtherBroker(String name) {
    return factories.isOfOtherBroker(name);
  }

  void read(Element server) {
    List<Element> messaging = ConfigurationFile.subsystems(server, MessagingSubsystem.NAME);
    if (messaging.isEmpty()) {
      report.problem(
          server.where(),
          "no subsystem messaging-activemq",
          "Restante needs it. If your server starts with standalone-full.xml, give that file instead. In a domain, name a profile such as full.");
    }
    messaging.forEach(this::readPart);
    factories.read(server);
    ConfigurationFile.subsystems(server, "datasources").forEach(this::readDatasources);
    for (Element alias : server.all("lookup")) {
      alias
          .raw("lookup")
          .flatMap(values::resolved)
          .ifPresent(target -> destinations.alias(alias.raw("name").orElse(""), target));
    }
  }

  /** Reads the messaging subsystem, or the root of a {@code -jms.xml}. */
  void readPart(Element root) {
    new MessagingSubsystem(values, destinations, report).read(root);
  }

  void readDatasources(Element parent) {
    for (String kind : List.of("datasource", "xa-datasource")) {
      for (Element source : parent.all(kind)) {
        if (!isFalse(source, "enabled")) {
          String hints =
              Stream.concat(
                          Stream.of("connection-url", "xa-datasource-class", "driver")
                              .flatMap(name -> source.raw(name).stream()),
                          source.all("xa-datasource-property").stream()
                              .map(Element::text)
                              .filter(text -> text.contains("jdbc:")))
                      .collect(Collectors.joining(" "))
                  + driverOf(source, parent);
          String name = values.of(source, "jndi-name").orElse("without a name");
          datasource(name, hints, !isFalse(source, "jta"), source.where());
          if (source.all("validation").stream().noneMatch(this::validatesOnMatch)) {
            noValidation(
                name,
                hints,
                "Set validate-on-match=true and valid-connection-checker-class-name=org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker.",
                source.where());
          }
        }
      }
    }
  }

  /**
   * Says what the commit of a datasource will be.
   *
   * @param hints its URL and its driver. They are never shown, because a URL can have a password
   */
  void datasource(String name, String hints, boolean isJta, String where) {
    String subject = "datasource " + name;
    if (isOfRestante(name)) {
      report.note(where, subject, "RESTANTE_DS: messages are written in its transaction.");
    } else if (!isJta) {
      report.note(
          where,
          subject,
          "It takes no part in JTA. Its rows and the messages commit separately, as they do today.");
    } else {
      String text =
          values
              .resolved(hints)
              .orElse(hints)
              .toLowerCase(Locale.ROOT)
              .replaceAll("(//|@)\\S*", "")
              .replace("mssql", "sqlserver")
              .replace("postgres", "postgresql");
      String database =
          DATABASES.stream()
              .filter(text::contains)
              .min(Comparator.comparingInt(text::indexOf))
              .orElse("DATABASE");
      report.note(
          where,
          subject,
          "OWN_DATASOURCE: the messages commit only if this datasource commits. It needs XA only if the transaction has a second resource. Add the table: restantectl decision-table "
              + database
              + (TESTED_DATABASES.contains(database)
                  ? ""
                  : " (Restante is not tested with this database, only with PostgreSQL, MariaDB and H2)"));
    }
  }

  /** Notes a pool that may return dead connections. Those of an embedded H2 cannot die. */
  void noValidation(String name, String hints, String advice, String where) {
    if (!isOfRestante(name) && !EMBEDDED_H2.matcher(values.resolved(hints).orElse(hints)).find()) {
      report.note(
          where,
          "no validation in the datasource " + name,
          "After a restart of its database, its pool has dead connections, on which calls fail. "
              + advice);
    }
  }

  /** Without a checker or a statement, the pool takes each connection for valid. */
  private boolean validatesOnMatch(Element validation) {
    return values.of(validation, "validate-on-match").filter("true"::equalsIgnoreCase).isPresent()
        && Stream.of("valid-connection-checker", "check-valid-connection-sql")
            .anyMatch(part -> validation.raw(part).isPresent());
  }

  private static boolean isOfRestante(String datasource) {
    return datasource.startsWith("java:jboss/datasources/Restante");
  }

  private static String driverOf(Element source, Element parent) {
    return parent.all("driver").stream()
        .filter(driver -> driver.raw("name").equals(source.raw("driver")))
        .map(driver -> " " + driver.raw("module").orElse(""))
        .collect(Collectors.joining());
  }

  private boolean isFalse(Element element, String flag) {
    return values.of(element, flag).filter("false"::equalsIgnoreCase).isPresent();
  }
}
