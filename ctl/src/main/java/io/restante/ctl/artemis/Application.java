package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Input;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what the classes and descriptors of one archive ask of Artemis. */
final class Application {
  private static final Pattern DESCRIPTOR =
      Pattern.compile(
          "(?s).*(-jms|-ds|-INF/(web|web-fragment|application|ejb-jar|jboss-ejb3))[.]xml");
  private static final Pattern OF_ARTEMIS =
      Pattern.compile("org[./]apache[./]activemq[./]artemis[./]");

  /**
   * The name of the plain factory as a constant of a class, which follows its length, or as a text
   * of XML.
   */
  private static final Pattern PLAIN_FACTORY =
      Pattern.compile("java:/?ConnectionFactory|[\\x12\"'>=]/ConnectionFactory");

  private final ServerConfiguration server;
  private final Expressions values;
  private final Destinations destinations;
  private final Report report;
  private final Beans beans;

  Application(ServerConfiguration server) {
    this.server = server;
    values = server.values();
    destinations = server.destinations();
    report = server.report();
    beans = new Beans(values, destinations, report);
  }

  /** Reads an archive twice, because its properties may come after the files that use them. */
  void read(String name, Path path) {
    Map<String, String> properties = new HashMap<>();
    Archive.read(
        name,
        path,
        file -> {
          if (file.name().endsWith("META-INF/jboss.properties")) {
            properties.putAll(propertiesOf(file));
          }
        });
    values.useOfArchive(properties);
    Archive.read(name, path, this::read);
    beans.check();
    values.useOfArchive(Map.of());
  }

  private static Map<String, String> propertiesOf(Input file) {
    Properties all = new Properties();
    try {
      all.load(new ByteArrayInputStream(file.bytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all.stringPropertyNames().stream()
        .collect(Collectors.toMap(name -> name, all::getProperty));
  }

  private void read(Input file) {
    if (OF_ARTEMIS.matcher(file.name()).find() || file.name().contains("META-INF/maven/")) {
      return;
    }
    // Without its zero bytes, UTF-16 can be searched, too.
    String text = new String(file.bytes(), StandardCharsets.ISO_8859_1).replace("\0", "");
    search(
        file.name().endsWith(".xml") ? text.replaceAll("(?s)<!--.*?(-->|\\z)", "") : text,
        file.name());
    if (DESCRIPTOR.matcher(file.name()).matches()) {
      readDescriptor(Element.read(file));
    } else if (file.name().endsWith(".class")
        && Stream.of("/jms/", "/MessageDriven;", "/DataSourceDefinition")
            .anyMatch(text::contains)) {
      ClassFile.read(file)
          .ifPresentOrElse(
              this::readClass,
              () ->
                  report.problem(
                      file.name(),
                      "a class that cannot be read",
                      "It is left out. Build the archive again."));
    }
  }

  private void search(String text, String where) {
    if (PLAIN_FACTORY.matcher(text).find()) {
      report.problem(
          where,
          "a use of " + ServerConfiguration.PLAIN_FACTORY,
          ServerConfiguration.NEEDS_LOCAL_JMS);
    }
    // The name of a connector is only an activation property.
    if (OF_ARTEMIS.matcher(text.replace(".artemis.core.remoting.", "")).find()) {
      report.problem(
          where,
          "a use of classes of Artemis",
          "A cast of a message, session or factory of Restante fails. Use only jakarta.jms, and REST in place of the management API.");
    }
    if (text.contains("javax/jms/")) {
      report.problem(
          where,
          "a use of javax.jms",
          "Restante needs jakarta.jms. Move the application to Jakarta EE 10 first.");
    }
    if (text.contains("JMSXGroupID")) {
      report.problem(
          where,
          "a use of JMSXGroupID",
          "To keep the order of each group, give its queue the ordering STRICT_PER_KEY in the definitions.");
    }
  }

  private void readDescriptor(Element root) {
    if (root.name().equals("messaging-deployment")) {
      server.readPart(root);
    }
    server.readDatasources(root);
    root.all("jms-destination")
        .forEach(found -> destination(found, "interface-name", "destination-name"));
    root.all("jms-connection-factory").forEach(found -> factory(found, "resource-adapter"));
    root.all("data-source").forEach(found -> datasource(found, "class-name"));
    root.all("message-driven").forEach(beans::addDescribed);
    root.all("resource-adapter-binding").forEach(found -> adapter(found, "resource-adapter-name"));
  }

  private void readClass(ClassFile type) {
    Element root = type.annotations();
    root.all("JMSDestinationDefinition")
        .forEach(found -> destination(found, "interfaceName", "destinationName"));
    root.all("JMSConnectionFactoryDefinition").forEach(found -> factory(found, "resourceAdapter"));
    root.all("DataSourceDefinition").forEach(found -> datasource(found, "className"));
    root.all("MessageDriven").forEach(beans::addAnnotated);
    root.all("ResourceAdapter").forEach(found -> adapter(found, "value"));
    type.createdNames().stream()
        .filter(AddressSettings::hasWildcard)
        .forEach(name -> destinations.reportWildcard(name, root.where()));
  }

  private void destination(Element definition, String typeField, String nameField) {
    String prefix =
        definition.raw(typeField).orElse("").endsWith("Topic")
            ? Destinations.TOPIC
            : Destinations.QUEUE;
    String jndiName = values.of(definition, "name").orElse("");
    values
        .of(definition, nameField)
        .filter(name -> !name.isEmpty())
        .ifPresentOrElse(
            name -> destinations.add(prefix, name, List.of(jndiName), definition.where()),
            () ->
                report.note(
                    definition.where(),
                    "the destination " + jndiName,
                    "WildFly generates its name, so it has no definition. Give it a "
                        + nameField
                        + "."));
  }

  private void factory(Element definition, String adapterField) {
    if (!namesRestante(definition, adapterField)) {
      report.problem(
          definition.where(),
          "the factory " + definition.raw("name").orElse(""),
          "This factory stays with Artemis, so no bean gets its messages. Give it the "
              + adapterField
              + " restante.");
    }
  }

  private void adapter(Element binding, String field) {
    if (!namesRestante(binding, field)) {
      report.problem(
          binding.where(),
          "a bean on the resource adapter " + binding.raw(field).orElse(""),
          "It stays there. If its senders move to Restante, remove the name.");
    }
  }

  private boolean namesRestante(Element element, String field) {
    return values.of(element, field).orElse("").startsWith("restante");
  }

  private void datasource(Element definition, String classField) {
    server.datasource(
        definition.raw("name").orElse(""),
        definition.raw(classField).orElse(""),
        !definition.raw("transactional").orElse("").equals("false"),
        definition.where());
  }
}
