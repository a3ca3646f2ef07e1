package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import io.restante.ctl.yaml.YamlWriter;
import io.restante.identifier.Identifiers;
import io.restante.identifier.JmsNames;
import io.restante.topic.GroupAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The queues, topics and durable subscriptions that the files name, by their addresses in Artemis.
 */
final class Destinations {
  static final String QUEUE = "jms.queue.";
  static final String TOPIC = "jms.topic.";

  private static final int MOST = 10_000;

  private final AddressSettings settings;
  private final Report report;

  /** Where each is defined. */
  private final Map<String, String> queues = new TreeMap<>();

  private final Map<String, String> topics = new TreeMap<>();
  private final Map<String, String> byJndiName = new HashMap<>();
  private final Map<String, String> aliases = new HashMap<>();
  private final Set<String> withGeneratedNames = new HashSet<>();
  private final List<Consumer> consumers = new ArrayList<>();

  /**
   * A message-driven bean.
   *
   * @param destination a JNDI name, or a name
   * @param isLookup whether the MDB needs the JNDI name to be bound
   * @param group the name of its durable subscription with its client id, or null
   */
  record Consumer(
      String destination, boolean isLookup, boolean isOfTopic, String group, String where) {}

  Destinations(AddressSettings settings, Report report) {
    this.settings = settings;
    this.report = report;
  }

  /** Returns the name in Restante. */
  static String nameOf(String address) {
    return JmsNames.name(withoutPrefix(address));
  }

  AddressSettings settings() {
    return settings;
  }

  /** Adds a destination, and returns its address. Restante's own queues stay in Artemis. */
  String add(String prefix, String name, List<String> jndiNames, String where) {
    String address = prefix + withoutPrefix(name);
    jndiNames.forEach(jndi -> byJndiName.put(relative(jndi), address));
    if (AddressSettings.hasWildcard(name)) {
      reportWildcard(name, where);
    } else if (withoutPrefix(name).matches("[.]{0,2}")) {
      throw Failure.invalid(where + ": The destination has no usable name.");
    } else if (!address.startsWith(QUEUE + "restante.")) {
      (prefix.equals(QUEUE) ? queues : topics).putIfAbsent(address, where);
      if (!Identifiers.isValid(withoutPrefix(name))) {
        report.note(
            where,
            "the name " + name,
            "Restante calls it " + nameOf(address) + ". Applications need no change.");
      }
    }
    if (queues.size() + topics.size() > MOST) {
      throw Failure.invalid(where + ": There are more than 10,000 destinations.");
    }
    return address;
  }

  void add(Consumer consumer) {
    consumers.add(consumer);
  }

  /** Notes the JNDI name of a destination whose own name WildFly generates. */
  void addUnnamed(String jndiName) {
    withGeneratedNames.add(relative(jndiName));
  }

  void alias(String jndiName, String target) {
    aliases.put(relative(jndiName), relative(target));
  }

  void reportWildcard(String name, String where) {
    report.problem(
        where,
        "the wildcard " + withoutPrefix(name),
        "Restante has no wildcards, so a consumer is refused. Subscribe to each topic, or publish to one topic and use a selector.");
  }

  String summary() {
    return Texts.count(queues.size(), "queue") + " and " + Texts.count(topics.size(), "topic");
  }

  /** Returns the document of definitions, after all files are read. */
  Map<String, Object> definitions() {
    Map<String, Set<String>> groups = new HashMap<>();
    consumers.forEach(
        consumer ->
            sourceOf(consumer)
                .filter(any -> hasUsualGroup(consumer))
                .ifPresent(
                    topic ->
                        groups
                            .computeIfAbsent(topic, same -> new TreeSet<>())
                            .add(consumer.group())));
    addFromSettings();
    Map<String, Object> domain =
        new TreeMap<>(Map.of("queues", queueDefinitions(), "topics", topicDefinitions(groups)));
    settings.unused().stream()
        .filter(setting -> !setting.match().startsWith(QUEUE + "restante."))
        .forEach(
            setting ->
                report.note(
                    setting.element().where(),
                    "the address setting " + setting.match(),
                    "It matches no destination of these files. A queue has the address jms.queue.NAME, and a topic jms.topic.NAME. A # stands only for whole words. If an application defines the destination, add its archive."));
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("version", 1L);
    document.put("domains", Map.of(Identifiers.MAIN_DOMAIN, domain));
    return document;
  }

  /** An application that is not among the archives may define the destination of a setting. */
  private void addFromSettings() {
    Set<String> defined =
        Stream.concat(queues.keySet().stream(), topics.keySet().stream())
            .map(Destinations::withoutPrefix)
            .collect(Collectors.toSet());
    for (AddressSettings.Setting setting : settings.all()) {
      if (setting.pattern().isExact() && !defined.contains(withoutPrefix(setting.match()))) {
        Stream.of(QUEUE, TOPIC)
            .filter(setting.match()::startsWith)
            .forEach(prefix -> add(prefix, setting.match(), List.of(), setting.element().where()));
      }
    }
  }

  private Map<String, Object> queueDefinitions() {
    Set<String> targets =
        Stream.concat(queues.keySet().stream(), topics.keySet().stream())
            .map(settings::of)
            .flatMap(
                of ->
                    Stream.concat(
                        of.get("dead-letter-address").stream(), of.get("expiry-address").stream()))
            .map(AddressSettings.Value::text)
            .collect(Collectors.toSet());
    Map<String, Object> all = new TreeMap<>();
    queues
        .keySet()
        .forEach(
            address ->
                all.put(nameOf(address), translation(address).queue(targets.contains(address))));
    return all;
  }

  private Map<String, Object> topicDefinitions(Map<String, Set<String>> groups) {
    Map<String, Object> all = new TreeMap<>();
    topics.forEach(
        (address, where) -> {
          Translation translation = translation(address);
          Map<String, Object> fields = translation.topic();
          if (groups.containsKey(address)) {
            Map<String, Object> ofTopic = new TreeMap<>();
            groups.get(address).forEach(group -> ofTopic.put(group, translation.group()));
            fields.put("groups", ofTopic);
          }
          if (translation.hasOwnRetries()) {
            report.note(
                where,
                "the subscriptions of " + address,
                "Attempts and delays are settings of each group. The definitions have the durable beans of the archives. Give other subscriptions "
                    + YamlWriter.inline(translation.group())
                    + ".");
          }
          all.put(nameOf(address), fields);
        });
    return all;
  }

  private Optional<String> sourceOf(Consumer bean) {
    String jndiName = relative(bean.destination());
    String target = aliases.getOrDefault(jndiName, jndiName);
    String bound = byJndiName.get(target);
    if (bound != null) {
      return Optional.of(bound);
    }
    if (!bean.destination().contains("/") && !bean.destination().startsWith("java:")) {
      return Optional.of(
          add(bean.isOfTopic() ? TOPIC : QUEUE, bean.destination(), List.of(), bean.where()));
    }
    if (AddressSettings.hasWildcard(bean.destination())) {
      reportWildcard(bean.destination(), bean.where());
    } else if (bean.isLookup()
        && !withGeneratedNames.contains(target)
        && !target.startsWith("comp/env/")) {
      report.problem(
          bean.where(),
          "the unbound JNDI name " + bean.destination(),
          "These files define no such destination of the server's Artemis. On Restante, an MDB waits until its destinationLookup is bound. Add the archive that defines it to the check, or write the plain name into the activation property destination.");
    } else {
      report.note(
          bean.where(),
          "the JNDI name " + bean.destination(),
          "These files give it no destination with a name, so it has no definition. GET /admin/beans shows the source of the bean after the move.");
    }
    return Optional.empty();
  }

  /** The group of any other subscription has a hash in its name. */
  private static boolean hasUsualGroup(Consumer bean) {
    return Identifiers.isValid(bean.group()) && bean.group().length() <= GroupAddress.LONGEST_NAME;
  }

  private Translation translation(String address) {
    return new Translation(address, settings.of(address), queues.keySet(), report);
  }

  private static String withoutPrefix(String name) {
    return name.replaceFirst("^jms[.](queue|topic)[.]", "");
  }

  private static String relative(String jndiName) {
    return jndiName.replaceFirst("^(java:)?/?", "");
  }
}
