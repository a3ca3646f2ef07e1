package io.restante.ctl.artemis;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reports the attributes that have no translation, and whose loss an application can notice. */
record AttributeFindings(Expressions values, Report report) {
  /** Any value is a finding, so it is neither resolved nor shown. */
  private static final String ANY = ".+";

  private static final String POSITIVE = "[+]?0*[1-9][0-9]*";
  private static final String STORES_ALL =
      "Restante stores each message. So a send waits for a commit, and messages survive a restart.";
  private static final String KEEPS_GROUPS =
      "Restante sets no JMSXGroupID. To keep the order, let the senders set it.";
  private static final AttributeRule LEGACY_ENTRIES =
      problem(
          "legacy-entries",
          ANY,
          "Clients of HornetQ do not reach Restante. Give them Qpid JMS over AMQP, or REST.");

  private static final Map<String, List<AttributeRule>> OF_BROKER =
      Map.of(
          "server",
          List.of(
              note("persistence-enabled", "false", STORES_ALL),
              note(
                  "id-cache-size|persist-id-cache",
                  ANY,
                  "Restante has no such cache. It takes _AMQ_DUPL_ID as the id of the message, and finds duplicates in its database.")),
          "security",
          List.of(
              problem(
                  "override-in-vm-security",
                  "false",
                  "Restante checks no password or role of an application on the server. Create a principal for each user, and narrow the grants of the principal applications.")),
          "management",
          List.of(
              note(
                  "address|notification-address",
                  ANY,
                  "Restante has no management messages or notifications. Use REST."),
              note(
                  "jmx-enabled",
                  "true",
                  "The MBeans of Artemis will show empty queues. Monitor the metrics of Restante.")),
          "statistics",
          List.of(
              note(
                  "enabled",
                  "true",
                  "The counters of Artemis will show empty queues. Monitor the metrics of Restante.")),
          "journal",
          List.of(
              note(
                  "datasource",
                  ANY,
                  "Restante stores messages in its own database. Artemis still needs this datasource."),
              note("sync-(non-)?transactional", "false", STORES_ALL),
              note(
                  "global-max-(memory-size|disk-usage)",
                  POSITIVE,
                  "It does not limit Restante. Set the quota of each destination in the definitions.")),
          "message-expiry",
          List.of(
              note(
                  "scan-period",
                  "-1",
                  "Restante also expires the messages of a queue that has no consumer.")),
          "jms-queue",
          List.of(note("durable", "false", STORES_ALL), LEGACY_ENTRIES),
          "jms-topic",
          List.of(LEGACY_ENTRIES),
          "address-setting",
          List.of(
              note(
                  "slow-consumer-threshold",
                  POSITIVE,
                  "Restante ends no slow consumer. Alert on the metric restante_queue_oldest_ready_seconds."),
              problem(
                  "send-to-dla-on-no-route",
                  "true",
                  "An event without a subscriber is no dead letter. It stays in its topic for retainSeconds."),
              note(
                  "auto-create-.*",
                  "false",
                  "Restante creates a missing destination at its first use. To prevent this, narrow the grants of the principal applications."),
              note(
                  "auto-delete-.*",
                  "true",
                  "Restante keeps an unused destination until you delete it, unless it is temporary.")));

  private static final List<AttributeRule> OF_FACTORY =
      List.of(
          problem(
              "transaction",
              "none",
              "On Restante, this factory follows the JTA transaction, so a rollback also discards its sends. For a send that must survive a rollback, use java:/restante/LocalConnectionFactory."),
          note(
              "transaction",
              "local",
              "On Restante, the commit of your datasource decides about the messages of this factory."),
          problem(
              "allow-local-transactions",
              "true",
              "Without a JTA transaction, Restante commits each send at once. For a transacted session, use java:/restante/LocalConnectionFactory."),
          problem(
              "use-local-tx",
              "true",
              "On Restante, a delivery takes part in the JTA transaction of its MDB. If it must not, make the MDB NOT_SUPPORTED."),
          problem(
              "jndi-params",
              ANY,
              "Restante looks up the destinations of MDBs only on this server. Bind their names here."),
          note(
              "use-jndi",
              "false",
              "Restante first tries the destination of an MDB as a JNDI name. To prevent this, give the MDB useJNDI=false."),
          problem(
              "client-id",
              ANY,
              "The factory of Restante has no client id. Give durable MDBs the activation property clientId, and let other subscribers use createSharedDurableConsumer."),
          problem("group-id", ANY, KEEPS_GROUPS),
          problem("auto-group", "true", KEEPS_GROUPS),
          problem(
              "pre-acknowledge",
              "true",
              "Restante acknowledges after the delivery, so a failed message comes again. For a single attempt, set maxAttempts to 1."),
          problem(
              "consumer-max-rate",
              POSITIVE,
              "The factory of Restante limits no rate. Set maxLeasesPerSecond of the queue, which limits all its consumers together."),
          problem(
              "producer-max-rate",
              POSITIVE,
              "The factory of Restante limits no rate. Limit it in the application."),
          problem(
              "deserialization-.*-list",
              ANY,
              "Restante does not apply this list to an ObjectMessage. Put its classes into the jdk.serialFilter of the server."),
          problem(
              "factory-type",
              "XA_.*",
              "Restante has no XAConnectionFactory. Use java:/JmsXA as a ConnectionFactory."),
          note(
              "user",
              ANY,
              "Restante does not take the user from this factory. Applications that name no user run as the principal applications."),
          note(
              "consumer-window-size",
              ANY,
              "Restante chooses the prefetch of each MDB by its speed."),
          note(
              "compress-large-messages",
              "true",
              "On Restante, the uncompressed message must fit into the payloadLimitBytes of its destination."),
          note("block-on-durable-send", "false", STORES_ALL));

  /** The attributes and their values are regular expressions. */
  private record AttributeRule(FindingRule attributes, String values) {}

  /** Checks an Artemis server or one of its children. */
  void checkBroker(Element part) {
    check(part, OF_BROKER.getOrDefault(part.name(), List.of()), part.name());
  }

  /** Checks a factory whose JNDI name Restante takes. Other factories keep their attributes. */
  void checkReplacedFactory(Element factory) {
    String owner = MessagingSubsystem.subject(factory);
    check(factory, OF_FACTORY, owner);
    factory.children().forEach(child -> check(child, OF_FACTORY, owner));
  }

  private void check(Element element, List<AttributeRule> rules, String owner) {
    // In a -jms.xml, a value is the text of a child.
    List<String> names =
        Stream.concat(
                element.attributes().keySet().stream(),
                element.children().stream().map(Element::name))
            .distinct()
            .toList();
    for (AttributeRule rule : rules) {
      for (String name :
          names.stream().filter(rule.attributes().pattern().asMatchPredicate()).toList()) {
        boolean isAny = rule.values().equals(ANY);
        String value = (isAny ? element.raw(name) : values.of(element, name)).orElse("");
        if (value.matches("(?is)" + rule.values())) {
          String subject = name + (isAny ? "" : "=" + value) + " of " + owner;
          rule.attributes().report(report, element.where(), subject);
        }
      }
    }
  }

  private static AttributeRule problem(String attributes, String values, String advice) {
    return new AttributeRule(FindingRule.problem("%s", attributes, advice), values);
  }

  private static AttributeRule note(String attributes, String values, String advice) {
    return new AttributeRule(FindingRule.note("%s", attributes, advice), values);
  }
}
