package io.restante.ctl.artemis;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The message-driven beans of one archive. {@code jboss-ejb3.xml} overrides {@code ejb-jar.xml},
 * which overrides annotations.
 */
final class Beans {
  /** The elements of a descriptor that WildFly turns into activation properties. */
  private static final Map<String, String> ELEMENTS =
      Map.of(
          "message-destination-type", "destinationType",
          "message-selector", "messageSelector",
          "acknowledge-mode", "acknowledgeMode");

  private final ServerConfiguration server;
  private final boolean hasSeveralNodes;
  private final Expressions values;
  private final Destinations destinations;
  private final Report report;
  private final Map<List<String>, Map<Integer, Part>> beans = new LinkedHashMap<>();
  private final Map<List<String>, String> annotatedAdapters = new HashMap<>();
  private final Map<List<String>, String> boundAdapters = new HashMap<>();

  /** The class of each bean, without its package. */
  private final Map<List<String>, String> classes = new HashMap<>();

  /** The activation properties that one file gives a bean. */
  private record Part(String where, Map<String, String> properties) {}

  Beans(ServerConfiguration server, boolean hasSeveralNodes) {
    this.server = server;
    this.hasSeveralNodes = hasSeveralNodes;
    values = server.values();
    destinations = server.destinations();
    report = server.report();
  }

  void readClass(Element annotations) {
    String where = annotations.where();
    String type = simpleName(where.replaceFirst("[.]class$", ""));
    for (Element bean : annotations.all("MessageDriven")) {
      String name = bean.raw("name").filter(given -> !given.isEmpty()).orElse(type);
      add(name, 0, part(bean, "ActivationConfigProperty", "propertyName", "propertyValue"));
      classes.put(key(where, name), type);
    }
    for (Element adapter : annotations.all("ResourceAdapter")) {
      values.of(adapter, "value").ifPresent(name -> annotatedAdapters.put(key(where, type), name));
    }
  }

  void readDescriptor(Element root) {
    String where = root.where();
    for (Element bean : root.all("message-driven")) {
      String name = bean.raw("ejb-name").orElse("");
      String property = "activation-config-property";
      Part part = part(bean, property, property + "-name", property + "-value");
      ELEMENTS.forEach(
          (element, same) ->
              bean.raw(element).ifPresent(text -> part.properties().put(same, text)));
      add(name, where.contains("jboss-ejb3.xml") ? 2 : 1, part);
      bean.raw("ejb-class").ifPresent(type -> classes.put(key(where, name), simpleName(type)));
    }
    for (Element binding : root.all("resource-adapter-binding")) {
      values
          .of(binding, "resource-adapter-name")
          .ifPresent(
              name -> boundAdapters.put(key(where, binding.raw("ejb-name").orElse("*")), name));
    }
  }

  /** Checks the beans, after all files of the archive are read. */
  void check() {
    beans.forEach(
        (key, parts) -> {
          Map<String, String> all = new TreeMap<>();
          parts.values().forEach(part -> all.putAll(part.properties()));
          String where = parts.values().iterator().next().where() + " (" + key.get(1) + ")";
          check(new Part(where, all), adapterOf(key));
        });
  }

  private void check(Part bean, String adapter) {
    JmsProvider provider = JmsProvider.of(adapter, server);
    String subject = "a bean on the resource adapter " + adapter;
    if (provider == JmsProvider.OTHER || (provider == JmsProvider.ARTEMIS && isRemote(bean))) {
      report.note(bean.where(), subject, ServerConfiguration.SECOND_RESOURCE);
    } else if (isRemote(bean)) {
      report.problem(
          bean.where(),
          "a bean on a remote broker",
          "Restante does not connect to other brokers. Let the MDB name the resource adapter activemq-ra.");
    } else {
      if (provider == JmsProvider.ARTEMIS) {
        report.problem(
            bean.where(),
            subject,
            "It stays there. If its senders move to Restante, remove the name.");
      }
      checkProperties(bean);
      checkOrder(bean);
      addConsumer(bean);
    }
  }

  private String adapterOf(List<String> bean) {
    String module = bean.get(0);
    String annotated =
        annotatedAdapters.getOrDefault(List.of(module, classes.getOrDefault(bean, "")), "");
    return boundAdapters.getOrDefault(
        bean, boundAdapters.getOrDefault(List.of(module, "*"), annotated));
  }

  private boolean isRemote(Part bean) {
    return get(bean, "connectorClassName").filter(type -> !type.contains("InVM")).isPresent()
        || get(bean, "connectionFactoryLookup").filter(server::isOfOtherBroker).isPresent()
        || bean.properties().getOrDefault("connectionParameters", "").contains("host=")
        || Stream.of("jndiParams", "discoveryAddress", "jgroupsFile", "jgroupsChannelName")
            .anyMatch(name -> !bean.properties().getOrDefault(name, "").isEmpty());
  }

  private void checkProperties(Part bean) {
    String where = bean.where();
    // An expression without a value is not shown here, because it may be that of a password.
    bean.properties()
        .forEach(
            (name, text) -> {
              String value = values.resolved(text).orElse(text);
              if (!value.isEmpty()) {
                ActivationProperties.check(name, value, where, report);
              }
            });
    get(bean, "messageSelector")
        .ifPresent(text -> JmsUsageCheck.checkSelector(text, where, report));
    get(bean, "user")
        .or(() -> get(bean, "userName"))
        .ifPresent(name -> JmsUsageCheck.checkUser(name, where, report));
    if (get(bean, "maxSession").isEmpty()) {
      report.note(
          where,
          "an MDB without maxSession",
          "It gets 8 messages at a time, and got 15 from Artemis. To keep that, set maxSession to 15.");
    }
    if (has(bean, "subscriptionDurability", "Durable")
        && !has(bean, "shareSubscriptions", "true")) {
      report.note(
          where,
          "a durable subscription that is not shared",
          "All nodes share it, so only one node gets each message. Each node gets its own copy only with its own subscriptionName.");
    }
  }

  /** Each node had its own queue in Artemis. A subscription that is not durable stays so. */
  private void checkOrder(Part bean) {
    if (!hasSeveralNodes || !get(bean, "maxSession").orElse("").matches("0*1")) {
      return;
    }
    String subject = "an MDB with maxSession=1 on several nodes";
    String cause =
        "All nodes share its %s, so it gets messages in parallel, unless it is active on only one node. For FIFO order, ";
    if (has(bean, "subscriptionDurability", "Durable")) {
      report.problem(
          bean.where(),
          subject,
          cause.formatted("subscription") + "give its group maxWindow: 1 in the definitions.");
    } else if (!isOfTopic(bean)) {
      report.problem(
          bean.where(),
          subject,
          cause.formatted("queue")
              + "give the queue ordering: STRICT_PER_KEY and messageGroups: false in the definitions.");
    }
  }

  private boolean isOfTopic(Part bean) {
    return get(bean, "destinationType").orElse("").endsWith("Topic");
  }

  private void addConsumer(Part bean) {
    String idProperty = bean.properties().containsKey("clientID") ? "clientID" : "clientId";
    Optional<String> clientId = get(bean, idProperty);
    boolean isKnown =
        clientId.isPresent() || bean.properties().getOrDefault(idProperty, "").isEmpty();
    String group =
        get(bean, "subscriptionDurability")
            .filter(kind -> isKnown && kind.equalsIgnoreCase("Durable"))
            .flatMap(durable -> get(bean, "subscriptionName"))
            .map(name -> clientId.map(id -> id + ".").orElse("") + name)
            .orElse(null);
    boolean isOfTopic = isOfTopic(bean);
    get(bean, "destinationLookup")
        .or(() -> get(bean, "destination"))
        .filter(name -> JmsUsageCheck.checkName(name, bean.where(), report))
        .ifPresent(
            name ->
                destinations.add(
                    new Destinations.Consumer(
                        name,
                        get(bean, "destinationLookup").isPresent(),
                        isOfTopic,
                        group,
                        bean.where())));
  }

  private boolean has(Part bean, String name, String value) {
    return get(bean, name).filter(value::equalsIgnoreCase).isPresent();
  }

  private Optional<String> get(Part bean, String name) {
    return Optional.ofNullable(bean.properties().get(name))
        .flatMap(text -> values.of(text, name, bean.where()))
        .filter(text -> !text.isEmpty());
  }

  private void add(String name, int precedence, Part part) {
    beans.computeIfAbsent(key(part.where(), name), same -> new TreeMap<>()).put(precedence, part);
  }

  private static List<String> key(String where, String name) {
    return List.of(Archive.moduleOf(where), name);
  }

  private static String simpleName(String type) {
    return type.replaceFirst("(?s).*[/$.]", "");
  }

  private static Part part(Element bean, String property, String name, String value) {
    Map<String, String> properties = new HashMap<>();
    bean.all(property)
        .forEach(each -> properties.put(each.raw(name).orElse(""), each.raw(value).orElse("")));
    return new Part(bean.where(), properties);
  }
}
