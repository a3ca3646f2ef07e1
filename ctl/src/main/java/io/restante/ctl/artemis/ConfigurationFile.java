package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import io.restante.identifier.Identifiers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the kind and the version of a configuration, and selects the part of one server.
 *
 * @param profile the profile of a {@code domain.xml}, or null
 * @param givenProperties the names of the properties on the command line
 */
record ConfigurationFile(String profile, Set<String> givenProperties, Report report) {
  private static final String WILDFLY = "urn:jboss:domain:";
  private static final String NEEDED_SERVERS =
      "Restante needs WildFly 35 or later, and is tested on 35.0.1 and 39.0.1. JBoss EAP is not tested.";
  private static final Pattern VERSION = Pattern.compile(":([0-9]{1,4})[.][0-9]+$");

  /** The schemas of WildFly 35. Some earlier servers have the same ones. */
  private static final int OLDEST_ROOT = 20;

  private static final int OLDEST_MESSAGING = 16;

  static List<Element> subsystems(Element server, String name) {
    return server.all("subsystem").stream()
        .filter(subsystem -> subsystem.namespace().startsWith(WILDFLY + name + ":"))
        .toList();
  }

  /** Returns true for a domain or a cluster. Other servers do not show whether they have peers. */
  static boolean hasSeveralNodes(Element server) {
    return server.name().equals("domain")
        || !server.all("cluster-connection").isEmpty()
        || !subsystems(server, "jgroups").isEmpty();
  }

  /** Returns an element with the properties, subsystems and socket bindings of one server. */
  Element read(Input file) {
    Element root = Element.read(file);
    if (!root.name().matches("server|domain") || !root.namespace().startsWith(WILDFLY)) {
      throw Failure.invalid(file.name() + refusal(root));
    }
    if (root.name().equals("server") && profile != null) {
      throw Failure.invalid(file.name() + " is no domain.xml. Leave out --profile.");
    }
    Element server = root.name().equals("domain") ? serverOf(root) : root;
    if (!subsystems(server, "messaging").isEmpty()) {
      throw Failure.invalid(
          "%s configures HornetQ. %s Upgrade the server, migrate its subsystem messaging to messaging-activemq, and check the new file."
              .formatted(file.name(), NEEDED_SERVERS));
    }
    checkVersion(server);
    return server;
  }

  private static String refusal(Element root) {
    if (root.namespace().matches("urn:(activemq|hornetq).*")
        || root.name().equals("broker")
        || !root.all("broker").isEmpty()) {
      return " configures a separate broker. Give the standalone*.xml or domain.xml of the WildFly with your applications. To replace the broker, write definitions of its destinations for restantectl apply, and move its clients to AMQP.";
    }
    if (root.name().equals("host")) {
      return " configures a host controller. Give the domain.xml with --profile NAME, and the properties of the host with -D NAME=VALUE.";
    }
    return " is no standalone*.xml or domain.xml of WildFly or EAP. Its root element is %s."
        .formatted(Identifiers.quote(root.name()));
  }

  private void checkVersion(Element server) {
    Element messaging =
        subsystems(server, MessagingSubsystem.NAME).stream().findFirst().orElse(server);
    Element shown = version(server) < OLDEST_ROOT ? server : messaging;
    if (version(server) < OLDEST_ROOT || version(messaging) < OLDEST_MESSAGING) {
      report.problem(
          shown.where(),
          "the schema " + shown.namespace() + " of an older server",
          NEEDED_SERVERS
              + " Upgrade the server first, and check the file that the new server writes.");
    } else if (version(messaging) == OLDEST_MESSAGING) {
      report.note(
          shown.where(),
          "the schema " + shown.namespace(),
          "It does not show whether the server is new enough. " + NEEDED_SERVERS);
    }
  }

  private static int version(Element element) {
    Matcher version = VERSION.matcher(element.namespace());
    return version.find() ? Integer.parseInt(version.group(1)) : 0;
  }

  private Element serverOf(Element domain) {
    Map<String, Element> profiles = new LinkedHashMap<>();
    domain.all("profile").forEach(each -> profiles.put(each.raw("name").orElse(""), each));
    String choice = "Its profiles are: " + String.join(", ", profiles.keySet()) + ".";
    if (profile == null && profiles.size() != 1) {
      throw Failure.invalid(
          domain.where() + ": This is a managed domain. Add --profile NAME. " + choice);
    }
    List<String> names = new ArrayList<>(profile == null ? profiles.keySet() : Set.of(profile));
    List<Element> parts = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      Element found = profiles.get(names.get(i));
      if (found == null) {
        throw Failure.invalid(
            "%s: The domain has no profile %s. %s"
                .formatted(domain.where(), Identifiers.quote(names.get(i)), choice));
      }
      parts.add(found);
      for (String included : found.raw("includes").orElse("").split("\\s+", -1)) {
        if (!included.isEmpty() && !names.contains(included)) {
          names.add(included);
        }
      }
    }
    List<Element> groups =
        domain.all("server-group").stream()
            .filter(group -> group.raw("profile").orElse("").equals(names.get(0)))
            .toList();
    parts.addAll(properties(domain));
    groups.stream().limit(1).forEach(first -> parts.addAll(properties(first)));
    for (Element group : groups) {
      if (!propertyValues(group).equals(propertyValues(groups.get(0)))) {
        report.note(
            group.where(),
            "the properties of " + MessagingSubsystem.subject(group),
            "The check uses those of %s. For this group, run it again with -D NAME=VALUE."
                .formatted(MessagingSubsystem.subject(groups.get(0))));
      }
      parts.addAll(group.all("deployments"));
    }
    parts.addAll(domain.all("socket-binding-groups"));
    return withChildren(domain, parts);
  }

  /** Leaves out the given properties: they stand for those of a host, which take precedence. */
  private List<Element> properties(Element owner) {
    return owner.children().stream()
        .filter(child -> child.name().equals("system-properties"))
        .map(all -> withChildren(all, all.children().stream().filter(this::isNotGiven).toList()))
        .toList();
  }

  private boolean isNotGiven(Element property) {
    return !givenProperties.contains(property.raw("name").orElse(""));
  }

  private List<Map<String, String>> propertyValues(Element group) {
    return properties(group).stream()
        .flatMap(all -> all.children().stream())
        .map(Element::attributes)
        .toList();
  }

  private static Element withChildren(Element old, List<Element> children) {
    return new Element(old.name(), old.namespace(), old.where(), old.attributes(), children, "");
  }
}
