package io.restante.ctl.artemis;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the destinations and factories that one archive defines, in annotations or descriptors.
 */
final class ResourceDefinitions {
  private static final String MODULE = "io.restante.jms";
  private static final String DEPENDENCY =
      "Add the line \"Dependencies: " + MODULE + "\" to META-INF/MANIFEST.MF of its WAR or JAR.";
  private static final Pattern EXPORTED = Pattern.compile(MODULE + "[a-z -]{0,50} export");
  private static final String ALL_MODULES = "";
  private static final Pattern ELEMENTS =
      Pattern.compile(
          "description|name|(interface|class|destination)-name|resource-adapter|user|password|client-id|property|transactional|transaction-support|(max|min)-pool-size");

  private final ServerConfiguration server;
  private final Report report;
  private final Set<String> modulesWithAdapter = new HashSet<>();

  ResourceDefinitions(ServerConfiguration server) {
    this.server = server;
    report = server.report();
  }

  /** Reads a manifest or a {@code jboss-deployment-structure.xml}, before any definition. */
  void readDependencies(String text, String where) {
    String unfolded = text.replaceAll("\\R ", "");
    if (unfolded.contains(MODULE)) {
      boolean isForAll = where.endsWith(".xml") || EXPORTED.matcher(unfolded).find();
      modulesWithAdapter.add(isForAll ? ALL_MODULES : Archive.moduleOf(where));
    }
  }

  /** Reads a descriptor, or the annotations of a class. */
  void read(Element root) {
    all(root, "JMSDestinationDefinition", "jms-destination").forEach(this::destination);
    all(root, "JMSConnectionFactoryDefinition", "jms-connection-factory").forEach(this::factory);
    all(root, "ConnectionFactoryDefinition", "connection-factory")
        .filter(this::isOfJms)
        .forEach(this::factory);
    all(root, "AdministeredObjectDefinition", "administered-object")
        .filter(this::isOfJms)
        .forEach(this::destination);
  }

  private void destination(Element definition) {
    String where = definition.where();
    String jndiName = field(definition, "name");
    String subject = "the destination " + jndiName;
    JmsProvider provider = JmsProvider.of(field(definition, "resourceAdapter"), server);
    if (provider == JmsProvider.OTHER) {
      report.note(where, subject, ServerConfiguration.SECOND_RESOURCE);
      return;
    }
    if (provider == JmsProvider.RESTANTE) {
      report.problem(
          where,
          subject,
          "The adapter restante defines no destinations, so the deployment fails. Remove the resource adapter from the definition.");
    }
    boolean isTopic = field(definition, "interfaceName").endsWith("Topic");
    String name = field(definition, "destinationName");
    if (name.isEmpty()) {
      server.destinations().addUnnamed(jndiName);
      report.note(
          where,
          subject,
          "WildFly generates its name, so it has no definition. Give it a %s."
              .formatted(spelling(definition, "destinationName")));
    } else {
      server
          .destinations()
          .add(isTopic ? Destinations.TOPIC : Destinations.QUEUE, name, List.of(jndiName), where);
    }
    checkElements(definition, subject);
    properties(definition)
        .forEach(
            (key, value) -> {
              String property = "the property " + key + " of " + subject;
              if (key.equals("selector") && !isTopic && !value.isEmpty()) {
                report.problem(
                    where, "the selector of " + subject, ServerConfiguration.NO_SELECTOR);
              } else if (key.equals("server") && !value.equals("default")) {
                report.problem(
                    where,
                    property,
                    "Restante takes only the name, so destinations of two servers with the same name become one. Give it a unique name, and remove the property.");
              } else if (!key.equals("durable")) {
                report.note(where, property, "It has no effect. Restante takes only the name.");
              } else if (!Boolean.parseBoolean(value)) {
                report.note(where, property, JmsUsageCheck.ALL_ARE_STORED);
              }
            });
  }

  private void factory(Element definition) {
    String where = definition.where();
    String subject = "the factory " + field(definition, "name");
    JmsProvider provider = JmsProvider.of(field(definition, "resourceAdapter"), server);
    Map<String, String> properties = properties(definition);
    if (provider == JmsProvider.OTHER
        || (provider != JmsProvider.RESTANTE && isRemote(properties))) {
      report.note(where, subject, ServerConfiguration.SECOND_RESOURCE);
      return;
    }
    if (provider != JmsProvider.RESTANTE) {
      report.problem(
          where,
          subject,
          "This factory stays with Artemis, so no MDB gets its messages. Give it the %s restante. %s No other application may define a factory with this name, even in java:app."
              .formatted(spelling(definition, "resourceAdapter"), DEPENDENCY));
    } else if (Stream.of(ALL_MODULES, Archive.moduleOf(where))
        .noneMatch(modulesWithAdapter::contains)) {
      report.problem(
          where, subject, "WildFly does not find the classes of the adapter. " + DEPENDENCY);
    }
    if (!server.factories().define(field(definition, "name"), this)) {
      report.problem(
          where,
          subject + " in two archives",
          "With the adapter restante, the second deployment fails, even in java:app. Give each factory a unique name.");
    }
    checkElements(definition, subject);
    checkFields(definition, subject);
    JmsUsageCheck.checkUser(
        properties.getOrDefault("user", field(definition, "user")), where, report);
    properties.keySet().stream()
        .filter(key -> !key.matches("(mcf[.])?(user|password|clientId|localTransactions)"))
        .forEach(
            key ->
                report.problem(
                    where,
                    "the property " + key + " of " + subject,
                    "With the adapter restante, it fails the deployment. Remove it."
                        + replacementOf(key)));
  }

  private void checkFields(Element factory, String subject) {
    String where = factory.where();
    if (factory.name().equals("jms-connection-factory")
        && Stream.of("user", "password", "client-id")
            .anyMatch(name -> factory.raw(name).isEmpty())) {
      report.problem(
          where,
          "missing elements of " + subject,
          "With the adapter restante, WildFly needs user, password and client-id. Add them. They may be empty.");
    }
    if (field(factory, "transactional").equals("false")) {
      report.note(
          where,
          subject + " without transactions",
          "It has no transacted sessions. For these, add the property localTransactions=true.");
    }
    if (Stream.of("maxPoolSize", "minPoolSize")
        .anyMatch(size -> factory.raw(spelling(factory, size)).isPresent())) {
      report.note(
          where, "the pool of " + subject, "Its size has no effect. Restante needs no pool.");
    }
  }

  private static String replacementOf(String property) {
    return switch (property) {
      case "client-id" -> " Set the client id in the definition itself.";
      case "allow-local-transactions" ->
          " For transacted sessions, add the property localTransactions=true. The factory then ignores JTA.";
      case "group-id", "auto-group" -> " Set JMSXGroupID in each message.";
      case "connectors", "connector", "discovery-group" ->
          " If the factory connects to another broker, leave the whole definition as it is.";
      default ->
          property.startsWith("deserialization-")
              ? " Put the classes into the server's jdk.serialFilter."
              : "";
    };
  }

  private boolean isRemote(Map<String, String> properties) {
    return Stream.of("connectors", "connector", "discovery-group")
        .filter(properties::containsKey)
        .flatMap(key -> Stream.of(properties.get(key).split(",", -1)))
        .anyMatch(name -> server.isOfOtherBroker(name.strip()));
  }

  private void checkElements(Element definition, String subject) {
    for (Element child : definition.children()) {
      if (!ELEMENTS.matcher(child.name()).matches()) {
        report.problem(
            child.where(),
            "the unknown element " + child.name() + " of " + subject,
            "The schema of Jakarta EE 10 does not have it. Check its spelling.");
      }
    }
  }

  private boolean isOfJms(Element definition) {
    return field(definition, "interfaceName").contains(".jms.");
  }

  /** An expression without a value stays, and is not reported, because it may be a password. */
  private Map<String, String> properties(Element definition) {
    Map<String, String> all = new LinkedHashMap<>();
    for (Element property : definition.all("property")) {
      String value = property.raw("value").orElse("");
      all.put(property.raw("name").orElse(""), server.values().resolved(value).orElse(value));
    }
    return all;
  }

  private String field(Element definition, String name) {
    return server.values().of(definition, spelling(definition, name)).orElse("");
  }

  /** The field {@code clientId} of an annotation is {@code client-id} in a descriptor. */
  private static String spelling(Element definition, String field) {
    return definition.name().contains("-")
        ? field.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT)
        : field;
  }

  private static Stream<Element> all(Element root, String annotation, String element) {
    return Stream.concat(root.all(annotation).stream(), root.all(element).stream());
  }
}
