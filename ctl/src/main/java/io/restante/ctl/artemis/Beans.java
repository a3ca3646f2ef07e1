package io.restante.ctl.artemis;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The message-driven beans of one archive. {@code jboss-ejb3.xml} overrides {@code ejb-jar.xml},
 * which overrides annotations.
 */
final class Beans {
  private static final Pattern MODULE = Pattern.compile(".*?(?=WEB-INF/)|.*[.]jar!?/|");
  private static final Pattern EXTENSION =
      Pattern.compile(
          "(?i:\\bXPATH\\s*')|hyphenated_props:|convert_string_expressions:|\\bAMQ(Priority|Expiration|Durable|Timestamp|Size|UserID|Address|GroupID)\\b");

  private final Expressions values;
  private final Destinations destinations;
  private final Report report;
  private final Map<List<String>, Map<Integer, Part>> beans = new LinkedHashMap<>();

  /** The activation properties that one file gives a bean. */
  private record Part(String where, Map<String, String> properties) {}

  Beans(Expressions values, Destinations destinations, Report report) {
    this.values = values;
    this.destinations = destinations;
    this.report = report;
  }

  void addAnnotated(Element bean) {
    String type = bean.where().replaceFirst("(?s).*[/$]", "").replace(".class", "");
    add(
        bean.raw("name").orElse(type),
        0,
        part(bean, "ActivationConfigProperty", "propertyName", "propertyValue"));
  }

  void addDescribed(Element bean) {
    add(
        bean.raw("ejb-name").orElse(""),
        bean.where().contains("jboss-ejb3.xml") ? 2 : 1,
        part(
            bean,
            "activation-config-property",
            "activation-config-property-name",
            "activation-config-property-value"));
  }

  /** Checks the beans, after all files of the archive are read. */
  void check() {
    beans.forEach(
        (name, parts) -> {
          Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
          parts.values().forEach(part -> all.putAll(part.properties()));
          Part bean =
              new Part(parts.values().iterator().next().where() + " (" + name.get(1) + ")", all);
          if (get(bean, "connectorClassName").filter(type -> !type.contains("InVM")).isPresent()) {
            report.problem(
                bean.where(),
                "a bean on a remote broker",
                "Restante refuses it. Let it name the resource adapter activemq-ra.");
          } else {
            checkProperties(bean);
            addConsumer(bean);
          }
        });
  }

  private void checkProperties(Part bean) {
    String where = bean.where();
    get(bean, "connectionFactoryLookup")
        .ifPresent(
            name ->
                report.problem(
                    where,
                    "connectionFactoryLookup " + name,
                    "It has no effect. If the factory is that of another broker, let the bean name its resource adapter."));
    get(bean, "messageSelector")
        .filter(text -> EXTENSION.matcher(text.replaceAll("'[^']*'", "''")).find())
        .ifPresent(
            text ->
                report.problem(
                    where,
                    "the selector " + text,
                    "Restante lacks the extensions of Artemis. Select by a property, or by a header of JMS."));
    get(bean, "user")
        .or(() -> get(bean, "userName"))
        .ifPresent(
            name ->
                report.problem(
                    where,
                    "the user " + name,
                    "Create a principal with this name and its grants, or remove the property."));
    get(bean, "maxSession")
        .filter(slots -> !slots.matches("0*([1-9][0-9]{0,2}|1000)"))
        .ifPresent(slots -> report.problem(where, "maxSession " + slots, "It must be 1 to 1000."));
  }

  private void addConsumer(Part bean) {
    Optional<String> clientId = get(bean, "clientId");
    boolean isKnown =
        clientId.isPresent() || bean.properties().getOrDefault("clientId", "").isEmpty();
    String group =
        get(bean, "subscriptionDurability")
            .filter(kind -> isKnown && kind.equalsIgnoreCase("Durable"))
            .flatMap(durable -> get(bean, "subscriptionName"))
            .map(name -> clientId.map(id -> id + ".").orElse("") + name)
            .orElse(null);
    boolean isOfTopic = get(bean, "destinationType").orElse("").endsWith("Topic");
    get(bean, "destinationLookup")
        .or(() -> get(bean, "destination"))
        .ifPresent(
            name ->
                destinations.add(new Destinations.Consumer(name, isOfTopic, group, bean.where())));
  }

  private Optional<String> get(Part bean, String name) {
    return Optional.ofNullable(bean.properties().get(name))
        .flatMap(text -> values.of(text, name, bean.where()))
        .filter(text -> !text.isEmpty());
  }

  private void add(String name, int precedence, Part part) {
    String module = MODULE.matcher(part.where()).results().findFirst().orElseThrow().group();
    beans.computeIfAbsent(List.of(module, name), same -> new TreeMap<>()).put(precedence, part);
  }

  private static Part part(Element bean, String property, String name, String value) {
    Map<String, String> properties = new HashMap<>();
    bean.all(property)
        .forEach(each -> properties.put(each.raw(name).orElse(""), each.raw(value).orElse("")));
    return new Part(bean.where(), properties);
  }
}
