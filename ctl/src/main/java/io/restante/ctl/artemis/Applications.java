package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Input;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what the classes and descriptors of applications ask of Artemis. */
record Applications(
    ServerConfiguration server, Expressions values, Destinations destinations, Report report) {
  private static final Pattern DESCRIPTOR =
      Pattern.compile(
          "(?s).*(-jms|-ds|-INF/(web|web-fragment|application|ejb-jar|jboss-ejb3))[.]xml");
  private static final Pattern OF_ARTEMIS =
      Pattern.compile("org[./]apache[./]activemq[./]artemis[./]");

  void read(Input file) {
    if (OF_ARTEMIS.matcher(file.name()).find() || file.name().contains("META-INF/maven/")) {
      return;
    }
    // Without its zero bytes, UTF-16 can be searched, too.
    String text = new String(file.bytes(), StandardCharsets.ISO_8859_1).replace("\0", "");
    search(text, file.name());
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
    if (text.contains(ServerConfiguration.PLAIN_FACTORY)
        || text.contains("java:ConnectionFactory")) {
      report.problem(
          where,
          "a use of " + ServerConfiguration.PLAIN_FACTORY,
          ServerConfiguration.STAYS_ON_ARTEMIS);
    }
    if (OF_ARTEMIS.matcher(text).find()) {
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
      report.note(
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
    root.all("message-driven")
        .forEach(
            found ->
                bean(
                    found,
                    "activation-config-property",
                    "activation-config-property-name",
                    "activation-config-property-value"));
    root.all("resource-adapter-binding").forEach(found -> adapter(found, "resource-adapter-name"));
  }

  private void readClass(ClassFile type) {
    Element root = type.annotations();
    root.all("JMSDestinationDefinition")
        .forEach(found -> destination(found, "interfaceName", "destinationName"));
    root.all("JMSConnectionFactoryDefinition").forEach(found -> factory(found, "resourceAdapter"));
    root.all("DataSourceDefinition").forEach(found -> datasource(found, "className"));
    root.all("MessageDriven")
        .forEach(found -> bean(found, "ActivationConfigProperty", "propertyName", "propertyValue"));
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

  private void bean(Element bean, String property, String nameField, String valueField) {
    Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    bean.all(property)
        .forEach(each -> all.put(each.raw(nameField).orElse(""), each.raw(valueField).orElse("")));
    Function<String, Optional<String>> activation =
        name ->
            Optional.ofNullable(all.get(name))
                .flatMap(text -> values.of(text, name, bean.where()))
                .filter(text -> !text.isEmpty());
    if (activation.apply("connectorClassName").filter(name -> !name.contains("InVM")).isPresent()) {
      report.problem(
          bean.where(),
          "a bean on a remote broker",
          "Restante refuses it. Let it name the resource adapter activemq-ra.");
      return;
    }
    activation
        .apply("connectionFactoryLookup")
        .ifPresent(
            name ->
                report.problem(
                    bean.where(),
                    "connectionFactoryLookup " + name,
                    "It has no effect. If the factory is that of another broker, let the bean name its resource adapter."));
    activation
        .apply("messageSelector")
        .filter(
            text ->
                text.matches(
                    "(?is).*(\\bXPATH\\s*'|hyphenated_props:|convert_string_expressions:).*"))
        .ifPresent(
            text ->
                report.problem(
                    bean.where(),
                    "a selector with an extension of Artemis",
                    "Restante has the selectors of the specification. Select by a property."));
    String group =
        activation
            .apply("subscriptionDurability")
            .filter("Durable"::equalsIgnoreCase)
            .flatMap(durable -> activation.apply("subscriptionName"))
            .map(name -> activation.apply("clientId").map(id -> id + ".").orElse("") + name)
            .orElse(null);
    boolean isOfTopic = activation.apply("destinationType").orElse("").endsWith("Topic");
    activation
        .apply("destinationLookup")
        .or(() -> activation.apply("destination"))
        .ifPresent(
            name ->
                destinations.add(new Destinations.Consumer(name, isOfTopic, group, bean.where())));
  }
}
