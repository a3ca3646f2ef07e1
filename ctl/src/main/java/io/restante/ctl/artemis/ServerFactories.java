package io.restante.ctl.artemis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sorts the connection factories and resource adapters of a server: Restante takes their JNDI
 * names, or they stay with the embedded Artemis, or they belong to another broker.
 */
final class ServerFactories {
  static final String REMOTE_CLIENTS =
      "Its clients do not reach Restante. Give them Qpid JMS over AMQP, or REST.";

  private static final String PLAIN = "ConnectionFactory";
  private static final Set<String> DEFAULTS = Set.of("JmsXA", "jboss/DefaultJMSConnectionFactory");
  private static final String UNPOOLED = "(legacy-)?connection-factory";
  private static final String OF_RESTANTE = "(artemis|restante|jms/restante)/.*";

  private final Expressions values;
  private final Report report;

  /** Names of adapters and connectors, and relative JNDI names. */
  private final Set<String> ofOtherBrokers = new HashSet<>();

  private final Set<String> stayingOnArtemis = new HashSet<>();
  private final Map<String, ResourceDefinitions> definedIn = new HashMap<>();
  private boolean hasDefaultFactory;

  ServerFactories(Expressions values, Report report) {
    this.values = values;
    this.report = report;
  }

  boolean isOfOtherBroker(String name) {
    return ofOtherBrokers.contains(key(name));
  }

  /** Notes a factory that an archive defines. Returns false if another archive has its name. */
  boolean define(String jndiName, ResourceDefinitions archive) {
    return definedIn.computeIfAbsent(key(jndiName), first -> archive).equals(archive);
  }

  void read(Element server) {
    Set<String> ownSockets = names(server.all("socket-binding"), "name");
    for (Element subsystem : ConfigurationFile.subsystems(server, MessagingSubsystem.NAME)) {
      readFactories(subsystem, ownSockets);
      subsystem.all("server").forEach(broker -> readFactories(broker, ownSockets));
      if (!hasDefaultFactory) {
        report.note(
            subsystem.where(),
            "no pooled-connection-factory activemq-ra in the server default",
            "RESTANTE_DEFAULT_JMS=true needs it. Add it, or move one application at a time.");
      }
    }
    for (Element subsystem : ConfigurationFile.subsystems(server, "resource-adapters")) {
      subsystem.all("resource-adapter").forEach(this::readAdapter);
    }
    for (Element deployment : server.all("deployment")) {
      deployment
          .raw("runtime-name")
          .or(() -> deployment.raw("name"))
          .filter(name -> name.endsWith(".rar") && !isOfOtherBroker(name))
          .ifPresent(
              name -> otherBroker(deployment, "the resource adapter " + name, List.of(name)));
    }
    checkDefaults(server);
    server.all("lookup").forEach(this::readAlias);
  }

  private void readFactories(Element parent, Set<String> ownSockets) {
    Set<String> ownConnectors =
        names(
            parent.children().stream()
                .filter(part -> part.name().endsWith("connector"))
                .filter(
                    part ->
                        part.name().startsWith("in-vm")
                            || ownSockets.contains(part.raw("socket-binding").orElse("")))
                .toList(),
            "name");
    ownConnectors.addAll(names(parent.all("cluster-connection"), "connector-name"));
    Set<String> ownGroups = names(parent.all("cluster-connection"), "discovery-group");
    Set<String> exportedConnectors = new HashSet<>();
    // An exported factory often has an outbound socket with the public address of its own server.
    for (Element factory : parent.children()) {
      if (parent.name().equals("server")
          && factory.name().matches(UNPOOLED)
          && isExported(factory.raw("entries").orElse(""))) {
        exportedConnectors.addAll(values.list(factory, "connectors"));
      }
    }
    for (Element part : parent.children()) {
      if (part.name().startsWith("external-jms-")) {
        values.list(part, "entries").forEach(entry -> ofOtherBrokers.add(key(entry)));
      } else if (part.name().endsWith("connector")) {
        part.raw("name")
            .filter(name -> !ownConnectors.contains(name) && !exportedConnectors.contains(name))
            .ifPresent(ofOtherBrokers::add);
      } else if (part.name().endsWith("connection-factory")) {
        List<String> connectors = values.list(part, "connectors");
        boolean isEmbedded =
            connectors.isEmpty()
                ? ownGroups.containsAll(values.list(part, "discovery-group"))
                : connectors.stream().anyMatch(ownConnectors::contains);
        // For activemq-ra, a wrong guess would hide that applications lose their broker.
        boolean isLikeExported =
            !part.raw("name").orElse("").equals("activemq-ra")
                && connectors.stream().anyMatch(exportedConnectors::contains);
        readFactory(part, parent, isEmbedded || isLikeExported);
      }
    }
  }

  private void readFactory(Element factory, Element parent, boolean isEmbedded) {
    String name = factory.raw("name").orElse("");
    String subject = MessagingSubsystem.subject(factory);
    List<String> entries = values.list(factory, "entries");
    boolean inDefault = parent.raw("name").orElse("").equals("default");
    boolean isDefault = inDefault && name.equals("activemq-ra");
    boolean isPlain = inDefault && name.equals("InVmConnectionFactory");
    hasDefaultFactory |= isDefault;
    if (isDefault || isPlain) {
      new AttributeFindings(values, report).checkReplacedFactory(factory);
    }
    if (!isEmbedded && (isDefault || isPlain || name.equals("activemq-ra"))) {
      report.problem(
          factory.where(),
          subject + " connects over the network",
          "If Restante takes its place, its MDBs and senders lose that broker and its other clients. Move one application at a time.");
    } else if (!isEmbedded) {
      List<String> names = new ArrayList<>(entries);
      if (factory.name().startsWith("pooled")) {
        names.add(name);
      }
      otherBroker(factory, subject + " of another broker", names);
    } else {
      for (String entry : entries) {
        if (isPlain && key(entry).equals(PLAIN)) {
          report.note(factory.where(), "the factory " + entry, ServerConfiguration.NEEDS_LOCAL_JMS);
          checkSpelling(factory, entry, ServerConfiguration.PLAIN_FACTORY);
        } else if (isDefault && DEFAULTS.contains(key(entry))) {
          checkSpelling(
              factory, entry, (key(entry).contains("/") ? "java:" : "java:/") + key(entry));
        } else if (!key(entry).matches(OF_RESTANTE)) {
          staysOnArtemis(factory, entry);
        }
      }
    }
  }

  /** The scripts that switch to Restante remove an entry by its exact text. */
  private void checkSpelling(Element factory, String entry, String usual) {
    if (!entry.equals(usual)) {
      report.problem(
          factory.where(),
          "the entry " + entry,
          "Write it as " + usual + ", or Restante cannot take this name.");
    }
  }

  private void staysOnArtemis(Element factory, String entry) {
    stayingOnArtemis.add(key(entry));
    if (isExported(entry)) {
      report.note(factory.where(), "the remote factory " + entry, REMOTE_CLIENTS);
    } else if (DEFAULTS.contains(key(entry)) || key(entry).equals(PLAIN)) {
      nameIsTaken(factory, entry);
    } else {
      report.problem(factory.where(), "the factory " + entry, ServerConfiguration.STAYS_ON_ARTEMIS);
    }
  }

  private void readAdapter(Element adapter) {
    List<String> names = new ArrayList<>(values.list(adapter, "id"));
    names.addAll(values.list(adapter, "archive"));
    names.addAll(names(adapter.all("module"), "id"));
    if (!names.isEmpty() && !key(names.get(0)).equals("restante")) {
      for (String kind : List.of("connection-definition", "admin-object")) {
        adapter.all(kind).forEach(bound -> names.addAll(values.list(bound, "jndi-name")));
      }
      otherBroker(adapter, "the resource adapter " + names.get(0), names);
    }
  }

  private void otherBroker(Element part, String subject, List<String> names) {
    report.note(
        part.where(),
        subject,
        part.name().matches(UNPOOLED)
            ? "Leave it as it is. Its messages stay on that broker."
            : ServerConfiguration.SECOND_RESOURCE);
    names.forEach(name -> bindsOtherBroker(part, name));
  }

  private void bindsOtherBroker(Element part, String name) {
    ofOtherBrokers.add(key(name));
    if (DEFAULTS.contains(key(name))) {
      nameIsTaken(part, name);
    }
  }

  private void nameIsTaken(Element part, String entry) {
    report.problem(
        part.where(),
        "the name " + entry + " of " + MessagingSubsystem.subject(part),
        "Restante takes this name only from the factory %s of the server default. Move the name there, or move one application at a time."
            .formatted(key(entry).equals(PLAIN) ? "InVmConnectionFactory" : "activemq-ra"));
  }

  private void checkDefaults(Element server) {
    for (Element adapter : server.all("resource-adapter-ref")) {
      values
          .of(adapter, "resource-adapter-name")
          .filter(name -> !key(name).matches("activemq-ra|restante") || isOfOtherBroker(name))
          .ifPresent(
              name ->
                  report.problem(
                      adapter.where(),
                      "the default resource adapter " + name,
                      "If Restante becomes the default, MDBs leave this adapter. Let them name it."));
    }
    for (Element bindings : server.all("default-bindings")) {
      values
          .of(bindings, "jms-connection-factory")
          .filter(name -> !DEFAULTS.contains(key(name)))
          .ifPresent(
              name ->
                  report.problem(
                      bindings.where(),
                      "the default factory " + name,
                      "An injected JMSContext keeps this factory. To move it to Restante, set jms-connection-factory to java:jboss/DefaultJMSConnectionFactory."));
    }
  }

  private void readAlias(Element alias) {
    String name = alias.raw("name").orElse("");
    String target = key(alias.raw("lookup").flatMap(values::resolved).orElse(""));
    if (ofOtherBrokers.contains(target)) {
      bindsOtherBroker(alias, name);
    } else if (stayingOnArtemis.contains(target)) {
      staysOnArtemis(alias, name);
    } else if (target.equals(PLAIN)) {
      report.problem(alias.where(), "the factory " + name, ServerConfiguration.NEEDS_LOCAL_JMS);
    }
  }

  static boolean isExported(String jndiName) {
    return jndiName.contains("jboss/exported/");
  }

  private static String key(String name) {
    return name.replaceAll("^(java:)?/?|[.]rar$", "");
  }

  private static Set<String> names(List<Element> elements, String attribute) {
    return elements.stream()
        .flatMap(element -> element.raw(attribute).stream())
        .collect(Collectors.toCollection(HashSet::new));
  }
}
