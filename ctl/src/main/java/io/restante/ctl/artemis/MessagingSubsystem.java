package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the messaging subsystem or a {@code -jms.xml}. {@link ServerFactories} reads the factories.
 */
record MessagingSubsystem(Expressions values, Destinations destinations, Report report) {
  static final String NAME = "messaging-activemq";

  private static final String OF_A_BRIDGE =
      "It still reads Artemis. Between queues of Restante, use a forward. For another broker, use an MDB that passes the messages on.";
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
          "Remove it. The queues of the definitions keep the order of each JMSXGroupID on all nodes.",
          "incoming-interceptors",
          OF_A_PLUGIN,
          "outgoing-interceptors",
          OF_A_PLUGIN,
          "connector-service",
          OF_A_PLUGIN);

  static String subject(Element part) {
    return part.name() + part.raw("name").map(name -> " " + name).orElse("");
  }

  void read(Element root) {
    KnownNames.check(root, report);
    root.all("server").stream()
        .filter(server -> !server.raw("name").orElse("").equals("restante"))
        .skip(1)
        .forEach(
            other ->
                report.problem(
                    other.where(),
                    subject(other),
                    "The definitions mix the destinations and address settings of all servers. Check each server in a file of its own."));
    readPart(root);
  }

  private void readPart(Element part) {
    new AttributeFindings(values, report).checkBroker(part);
    String kind = part.name();
    switch (kind) {
      case "hornetq-server" -> {
        report.problem(
            part.where(),
            "a -jms.xml of HornetQ",
            "Give it the namespace urn:jboss:messaging-activemq-deployment:1.0, and rename hornetq-server to server.");
        part.children().forEach(this::readPart);
      }
      case "subsystem", "messaging-deployment", "server", "jms-destinations" ->
          part.children().forEach(this::readPart);
      case "jms-queue" -> destination(Destinations.QUEUE, part);
      case "jms-topic" -> destination(Destinations.TOPIC, part);
      case "address-setting" -> addressSetting(part);
      case "external-jms-queue", "external-jms-topic" ->
          report.note(
              part.where(),
              "destinations of another broker",
              "Leave them as they are. Their MDBs must name their resource adapter, or they read an empty queue of Restante.");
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
        } else if (kind.matches("cluster-connection|(replication|shared-store)-.*|live-only")) {
          report.note(
              part.where(),
              subject(part),
              "Restante needs none. Nodes with one database share all destinations, and the database keeps the copies.");
        }
      }
    }
  }

  private void destination(String prefix, Element part) {
    List<String> entries = new ArrayList<>(values.list(part, "entries"));
    part.all("entry").forEach(entry -> values.of(entry, "name").ifPresent(entries::add));
    name(part).ifPresent(name -> destinations.add(prefix, name, entries, part.where()));
    if (entries.stream().anyMatch(ServerFactories::isExported)) {
      report.note(part.where(), "a destination for remote clients", ServerFactories.REMOTE_CLIENTS);
    }
    part.all("selector").stream()
        .flatMap(selector -> selector.raw("string").stream())
        .findFirst()
        .or(() -> part.raw("selector"))
        .filter(selector -> !values.resolved(selector).orElse(selector).isEmpty())
        .ifPresent(
            selector ->
                report.problem(
                    part.where(),
                    "the selector of " + subject(part),
                    ServerConfiguration.NO_SELECTOR));
  }

  private void addressSetting(Element part) {
    name(part).ifPresent(match -> destinations.settings().add(match, part));
    report.note(
        part.where(),
        "address settings do not apply to later destinations",
        "If the definitions lack a destination, it is created at its first use, with ten attempts and no redelivery delay. For DLQ and ExpiryQueue, set restante.jms.dead-letter-queues.");
  }

  private Optional<String> name(Element part) {
    if (part.raw("name").isEmpty()) {
      throw Failure.invalid("%s: The %s has no name.".formatted(part.where(), part.name()));
    }
    return values.of(part, "name");
  }
}
