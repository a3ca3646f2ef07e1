package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import io.restante.identifier.Identifiers;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the messaging and the datasources of a {@code standalone*.xml}, and of the files that
 * deploy such resources.
 */
record ServerConfiguration(Expressions values, Destinations destinations, Report report) {
  static final String PLAIN_FACTORY = "java:/ConnectionFactory";
  static final String STAYS_ON_ARTEMIS =
      "This factory stays with Artemis, so no bean gets its messages. Use java:/JmsXA or an injected JMSContext.";
  static final String NEEDS_LOCAL_JMS =
      "Set RESTANTE_LOCAL_JMS=true, or this factory stays with Artemis, and no bean gets its messages. On Restante, it refuses setMessageListener.";

  private static final String MESSAGING = "urn:jboss:domain:messaging-activemq:";
  private static final String OF_A_BRIDGE =
      "It still reads Artemis. Between queues of Restante, use a forward. For another broker, use a bean that passes the messages on.";
  private static final String OF_A_PLUGIN =
      "Restante calls no such code. Move it into the applications.";
  private static final Map<String, String> WITHOUT_COUNTERPART =
      Map.of(
          "divert",
          "Restante has no diverts. For an exclusive divert between queues, use a forward. For copies, use a topic with a group for each receiver.",
          "bridge",
          OF_A_BRIDGE,
          "jms-bridge",
          OF_A_BRIDGE,
          "queue",
          "A core queue has no definition. Define a queue, or a group if several queues share its address.",
          "grouping-handler",
          "To keep the order of each JMSXGroupID on all nodes, give its queue the ordering STRICT_PER_KEY.",
          "incoming-interceptors",
          OF_A_PLUGIN,
          "outgoing-interceptors",
          OF_A_PLUGIN,
          "connector-service",
          OF_A_PLUGIN);
  private static final List<String> DATABASES =
      List.of("postgresql", "mariadb", "mysql", "oracle", "sqlserver", "db2", "h2");

  /** Returns the root of the configuration of a server. */
  static Element require(Input file) {
    Element root = Element.read(file);
    if (!root.name().equals("server") || !root.namespace().startsWith("urn:jboss:domain:")) {
      throw Failure.invalid(
          "%s is no standalone*.xml of WildFly or EAP. Its root element is %s."
              .formatted(file.name(), Identifiers.quote(root.name())));
    }
    if (!subsystems(root, "urn:jboss:domain:messaging:").isEmpty()) {
      throw Failure.invalid(
          file.name()
              + " configures HornetQ. Migrate it to the subsystem messaging-activemq first.");
    }
    return root;
  }

  void read(Element server) {
    List<Element> messaging = subsystems(server, MESSAGING);
    if (messaging.isEmpty()) {
      report.problem(
          server.where(),
          "no subsystem messaging-activemq",
          "Restante needs it. If your server starts with standalone-full.xml, give that file instead.");
    }
    for (Element subsystem : messaging) {
      subsystem.all("server").stream()
          .skip(1)
          .forEach(
              other ->
                  report.problem(
                      other.where(),
                      subject(other),
                      "The definitions mix the destinations and address settings of all servers. Check each server in a file of its own."));
      subsystem.children().forEach(this::readPart);
      findRemoteFactories(subsystem);
    }
    subsystems(server, "urn:jboss:domain:datasources:").forEach(this::readDatasources);
    for (Element adapter : server.all("resource-adapter-ref")) {
      values
          .of(adapter, "resource-adapter-name")
          .filter(name -> !name.matches("(activemq-ra|restante)([.]rar)?"))
          .ifPresent(
              name ->
                  report.problem(
                      adapter.where(),
                      "the default resource adapter " + name,
                      "If Restante becomes the default, beans leave this adapter. Let them name it."));
    }
    for (Element alias : server.all("lookup")) {
      if (alias.raw("lookup").filter(PLAIN_FACTORY::equals).isPresent()) {
        report.problem(
            alias.where(), "the factory " + alias.raw("name").orElse(""), NEEDS_LOCAL_JMS);
      }
    }
  }

  /** Reads a part of the messaging subsystem, or of a {@code -jms.xml}. */
  void readPart(Element part) {
    String kind = part.name();
    switch (kind) {
      case "messaging-deployment", "server", "jms-destinations" ->
          part.children().forEach(this::readPart);
      case "jms-queue" -> destination(Destinations.QUEUE, part);
      case "jms-topic" -> destination(Destinations.TOPIC, part);
      case "address-setting" -> addressSetting(part);
      case "connection-factory", "legacy-connection-factory", "pooled-connection-factory" ->
          factory(part);
      case "external-jms-queue", "external-jms-topic" ->
          report.problem(
              part.where(),
              subject(part),
              "It is on another broker. Its beans must name their resource adapter, or they read an empty queue of Restante.");
      case "remote-acceptor", "acceptor" ->
          report.problem(
              part.where(),
              subject(part),
              "Its clients do not reach Restante, which has AMQP and REST, but not Core, STOMP or MQTT.");
      case "security-setting" ->
          report.note(
              part.where(),
              "security settings",
              "Roles and passwords have no effect. Applications run as the principal applications, or as the principal with the name of their user.");
      default -> {
        if (WITHOUT_COUNTERPART.containsKey(kind)) {
          report.problem(part.where(), subject(part), WITHOUT_COUNTERPART.get(kind));
        } else if (kind.matches("cluster-connection|(replication|shared-store)-.*")) {
          report.note(
              part.where(),
              subject(part),
              "Restante needs none. Nodes with one database share all destinations, and the database keeps the copies.");
        }
      }
    }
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
          datasource(
              values.of(source, "jndi-name").orElse("without a name"),
              hints,
              !isFalse(source, "jta"),
              source.where());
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
    if (name.startsWith("java:jboss/datasources/Restante")) {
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
              .min(Comparator.comparing(text::indexOf))
              .orElse("DATABASE");
      report.note(
          where,
          subject,
          "OWN_DATASOURCE: its local commit decides about the messages, also with XA. Beside a second resource, it needs XA. Add the table: restantectl decision-table "
              + database);
    }
  }

  private static String driverOf(Element source, Element parent) {
    return parent.all("driver").stream()
        .filter(driver -> driver.raw("name").equals(source.raw("driver")))
        .map(driver -> " " + driver.raw("module").orElse(""))
        .collect(Collectors.joining());
  }

  private void destination(String prefix, Element part) {
    name(part).ifPresent(name -> destinations.add(prefix, name, entries(part), part.where()));
    if (part.raw("selector").isPresent()) {
      report.problem(
          part.where(),
          "the selector of " + subject(part),
          "A queue keeps each message. Send only matching ones, or use a topic with a group that has this selector.");
    }
  }

  private void addressSetting(Element part) {
    name(part).ifPresent(match -> destinations.settings().add(match, part));
    if (values.of(part, "slow-consumer-threshold").filter(rate -> !rate.equals("-1")).isPresent()) {
      report.note(
          part.where(),
          "slow-consumer-threshold",
          "Restante ends no slow consumer. Alert on the metric restante_queue_oldest_ready_seconds.");
    }
    if (values.of(part, "send-to-dla-on-no-route").filter("true"::equalsIgnoreCase).isPresent()) {
      report.problem(
          part.where(),
          "send-to-dla-on-no-route",
          "An event without a subscriber is no dead letter. It stays in its topic for retainSeconds.");
    }
    report.note(
        part.where(),
        "address settings do not apply to later destinations",
        "The adapter creates a destination that the definitions lack with ten attempts and no delay. For DLQ and ExpiryQueue, set restante.jms.dead-letter-queues.");
  }

  private void findRemoteFactories(Element subsystem) {
    List<String> local =
        subsystem.all("in-vm-connector").stream()
            .flatMap(connector -> connector.raw("name").stream())
            .toList();
    for (Element factory : subsystem.all("pooled-connection-factory")) {
      if (values.of(factory, "connectors").filter(local::contains).isEmpty()) {
        report.problem(
            factory.where(),
            subject(factory) + " connects over the network",
            "If Restante takes its place, its beans and senders lose that broker and its other clients. Move one application at a time.");
      }
    }
  }

  private void factory(Element part) {
    for (String entry : entries(part)) {
      if (entry.contains("jboss/exported/")) {
        report.note(
            part.where(),
            "the remote factory " + entry,
            "Its clients do not reach Restante. Give them Qpid JMS over AMQP, or REST.");
      } else if (entry.equals(PLAIN_FACTORY)) {
        report.note(part.where(), "the factory " + entry, NEEDS_LOCAL_JMS);
      } else if (!entry.matches(
          "java:(/JmsXA|jboss/DefaultJMSConnectionFactory|/artemis/.*|.*[Rr]estante.*)")) {
        report.problem(part.where(), "the factory " + entry, STAYS_ON_ARTEMIS);
      }
    }
  }

  private Optional<String> name(Element part) {
    if (part.raw("name").isEmpty()) {
      throw Failure.invalid("%s: The %s has no name.".formatted(part.where(), part.name()));
    }
    return values.of(part, "name");
  }

  private List<String> entries(Element part) {
    return Stream.concat(
            values.of(part, "entries").stream().flatMap(all -> Stream.of(all.split("\\s+", -1))),
            part.all("entry").stream().flatMap(entry -> values.of(entry, "name").stream()))
        .toList();
  }

  private boolean isFalse(Element element, String flag) {
    return values.of(element, flag).filter("false"::equalsIgnoreCase).isPresent();
  }

  private static String subject(Element part) {
    return part.name() + part.raw("name").map(name -> " " + name).orElse("");
  }

  private static List<Element> subsystems(Element server, String namespace) {
    return server.all("subsystem").stream()
        .filter(subsystem -> subsystem.namespace().startsWith(namespace))
        .toList();
  }
}
