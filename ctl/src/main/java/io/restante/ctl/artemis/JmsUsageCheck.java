package io.restante.ctl.artemis;

import static io.restante.ctl.artemis.FindingRule.note;
import static io.restante.ctl.artemis.FindingRule.problem;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the names, calls and references in an application's own files that work differently. */
record JmsUsageCheck(ServerConfiguration server) {
  /** The pattern of the JNDI names that are Restante's when it is the default. */
  static final String MOVED_FACTORY =
      "(java:)?/?(JmsXA|(jboss|comp)/DefaultJMSConnectionFactory|restante/(Local)?ConnectionFactory)";

  static final String ALL_ARE_STORED =
      "Restante stores each message, so the messages survive a restart.";

  private static final String NEEDS_PRINCIPAL =
      "Create a principal with the name of the user and its grants, or remove the user and the password.";
  private static final String COUNTS_PREFETCH =
      "After a crash, prefetched messages count as delivered, although no MDB has seen them. Do not skip a message only because it is redelivered.";
  private static final String NO_LISTENERS =
      "Restante refuses listeners on the server. Use an MDB, or call receive, as Spring's DefaultMessageListenerContainer does.";
  private static final String NO_MANAGEMENT =
      "The management API of Artemis does not see the messages of Restante. Use REST, or a QueueBrowser.";
  private static final String USE = "a use of %s";
  private static final String CALL = "a call of %s";

  /**
   * The name with its scheme; as a constant of a class, which follows its length; and relative, in
   * XML, an expression or properties.
   */
  private static final FindingRule PLAIN_FACTORY =
      problem(
          "a use of " + ServerConfiguration.PLAIN_FACTORY,
          """
          (?mx)(java:/?|[\\x12\\s"'>=:]/)ConnectionFactory(?![\\w/-])
          |((jndi|lookup|mapped)-name|(jndi|Binding)Name|value)(>|\\s*=\\s*["'])\\s*ConnectionFactory\\s*[<"']
          |[=:]\\h*["']?ConnectionFactory(}|\\h*$)
          """,
          ServerConfiguration.NEEDS_LOCAL_JMS);

  private static final FindingRule REMOTE_FACTORY =
      problem(
          USE,
          "(java:/?(jboss/exported/)?(jms/)?|jms/)RemoteConnectionFactory\\b|java:/?jboss/exported/[\\w/]{0,200}(ConnectionFactory|CF)\\b",
          "This factory stays with Artemis, so no MDB gets its messages. On the same server, use java:/JmsXA. From another process, use Qpid JMS over AMQP. If the name is that of another broker, leave it.");

  /** The name of a connector is only an activation property, and that of a logger is no use. */
  private static final FindingRule CLASSES =
      problem(
          "a use of classes of Artemis",
          "org(?<!level[.]org|logger[.]org|name=[\"']?org)[./]apache[./]activemq[./]artemis[./](?!core[.]remoting[.])",
          "A cast of a message, session or factory of Restante fails. Use only jakarta.jms, and REST in place of the management API.");

  private static final List<FindingRule> TEXTS =
      List.of(
          PLAIN_FACTORY,
          REMOTE_FACTORY,
          CLASSES,
          problem(
              "a use of javax.jms",
              "javax/jms/",
              "Restante needs jakarta.jms. Move the application to Jakarta EE 10 first."),
          problem(
              USE,
              "XA(?<=(jakarta|javax)[./]jms[./]XA)(Queue|Topic)?(ConnectionFactory|Connection|Session|JMSContext)",
              "Restante has no XA interfaces, so an injection or a cast fails. Use the interface without XA. It takes part in the transaction."),
          note(
              USE,
              "JMSXGroupID",
              "Each group has one message in flight, on all nodes together. The definitions have the ordering STRICT_PER_KEY and messageGroups: true for this. Give them to each queue that you create in another way."),
          problem(
              USE,
              "activemq[.](management|notifications)|messaging-activemq(?![-:])|activemq[.]artemis:",
              NO_MANAGEMENT),
          problem(
              USE,
              "SimpleJmsListenerContainerFactory|jms[./]listener[./]SimpleMessageListenerContainer|container-type=.simple.",
              NO_LISTENERS),
          problem(
              USE,
              "JMS_AMQ_(Input|Output|Save)Stream",
              "Restante does not stream a body. Use writeBytes and readBytes. A message has at most 1 MiB, or 15 MiB if you raise the limit."),
          problem(
              USE,
              "_AMQ_(?<!\\w_AMQ_)(?!SCHED_DELIVERY|DUPL_ID|LVQ_NAME|ORIG_(QUEUE|ADDRESS)|ACTUAL_EXPIRY)\\w{1,50}",
              "Restante does not set this property, and it has no effect in a send. Remove it."),
          note(USE, "_AMQ_DUPL_ID", "It works. Another message with a used id fails the commit."),
          note(
              USE,
              "_AMQ_LVQ_NAME",
              "It works in a queue with lastValue. The new message goes to the end of the queue."),
          note(USE, "getJMSRedelivered|JMSXDeliveryCount|jms_redelivered", COUNTS_PREFETCH));

  /** Most files have none of these words, and need no slower search. */
  private static final List<String> HINTS =
      List.of("jms", "JMS", "ConnectionFactory", "activemq", "_AMQ_", "exported/");

  /** The patterns search the method of a call, which is followed by its number. */
  private static final List<FindingRule> CALLS =
      List.of(
          problem(CALL, "[.]setMessageListener", NO_LISTENERS),
          problem(
              "an asynchronous send",
              "/CompletionListener;",
              "Restante refuses it on the server. Send without a CompletionListener."),
          problem(
              CALL,
              "^JMSContext[.]createContext",
              "Restante refuses it on the server. Create each context from the factory."),
          problem(
              "INDIVIDUAL_ACKNOWLEDGE or PRE_ACKNOWLEDGE",
              "[.]create(\\w*Session|Context).*I[)]10[01]$",
              "Restante refuses these modes. Use AUTO_ACKNOWLEDGE, or CLIENT_ACKNOWLEDGE."),
          problem(
              CALL + " with a user", "Factory[.]create\\w+[(]Ljava/lang/String;", NEEDS_PRINCIPAL),
          note(
              CALL,
              "[.](commit|acknowledge)[(]",
              "Only a factory with local transactions follows the mode of a session. There, the server's transaction timeout applies."),
          note(
              "a delivery delay",
              "[.]setDeliveryDelay",
              "In a topic, the subscriptions that exist when the message is due get it. A send is refused if its time to live ends before the delay."),
          note(
              "a priority",
              "[.]setPriority|;IIJ",
              "It orders a queue, but has no effect in a topic."),
          note(
              "a time to live",
              "[.]setTimeToLive|;IIJ",
              "An expired message is removed, unless its queue has an expiryQueue. An expired event of a topic is skipped."),
          note("NON_PERSISTENT", "[.]setDeliveryMode[(]I[)]1$", ALL_ARE_STORED),
          note(
              CALL,
              "[.]get(JMSReplyTo|JMSDestination|Queue|Topic)[(]",
              "The result may not equal the destination from JNDI. If you compare destinations, compare their names."));

  private static final Pattern SQL_ERROR =
      Pattern.compile("java/sql/SQL\\w*Exception|persistence/(Persistence|EntityExists)Exception");
  private static final Pattern EXTENSION =
      Pattern.compile(
          "(?i:\\b(XPATH|XQUERY)\\s*')|hyphenated_props:|convert_string_expressions:|\\b(AMQ(Priority|Expiration|Durable|Timestamp|Size|UserID|Address|GroupID)|JMS(XDeliveryCount|Redelivered|Destination|ReplyTo))\\b");

  static void checkSelector(String selector, String where, Report report) {
    if (EXTENSION.matcher(selector.replaceAll("'[^']*'", "''")).find()) {
      report.problem(
          where,
          "the selector " + selector,
          "Restante lacks the extensions of Artemis. Select by a property, or by JMSPriority, JMSType, JMSCorrelationID, JMSMessageID, JMSTimestamp or JMSDeliveryMode.");
    }
  }

  static void checkUser(String user, String where, Report report) {
    if (!user.isEmpty() && !user.equals("applications")) {
      report.problem(where, "the user " + user, NEEDS_PRINCIPAL);
    }
  }

  /** Reports a fully qualified queue name, or a name with parameters. Returns true for others. */
  static boolean checkName(String name, String where, Report report) {
    boolean isPlain = !name.contains("::") && !name.contains("?");
    if (!isPlain) {
      report.problem(
          where, "the name " + name, "Restante refuses such a name. Name only the queue or topic.");
    }
    return isPlain;
  }

  /** Searches the bytes of a class, or the text of another file. */
  void search(String text, String where) {
    if (HINTS.stream().noneMatch(text::contains)) {
      return;
    }
    for (FindingRule rule : TEXTS) {
      rule.pattern()
          .matcher(text)
          .results()
          .map(MatchResult::group)
          .filter(name -> !server.isOfOtherBroker(name))
          .forEach(name -> rule.report(server.report(), where, name));
    }
    if (text.contains("/jms/MessageListener") && SQL_ERROR.matcher(text).find()) {
      server
          .report()
          .note(
              where,
              "an MDB that handles SQL errors",
              "If it catches an error of PostgreSQL and returns, the commit fails, and the attempt counts.");
    }
  }

  void readCode(ClassFile type) {
    Report report = server.report();
    String where = type.annotations().where();
    if (type.constants().contains("ConnectionFactory")) {
      PLAIN_FACTORY.report(report, where, "");
    }
    for (ClassFile.Call call : type.calls()) {
      String method = call.method().substring(0, call.method().indexOf('('));
      CALLS.stream()
          .filter(rule -> rule.pattern().matcher(call.method() + call.number()).find())
          .forEach(rule -> rule.report(report, where, method));
      if (method.matches(".*[.]create\\w*(Consumer|Browser|Receiver|Subscriber)")) {
        checkSelector(call.text(), where, report);
      } else if (method.matches(".*[.]create(Queue|Topic)")
          && checkName(call.text(), where, report)
          && AddressSettings.hasWildcard(call.text())) {
        server.destinations().reportWildcard(call.text(), where);
      }
    }
  }

  /** Reads the references to factories in a descriptor, or in the annotations of a class. */
  void readReferences(Element root) {
    root.all("JMSConnectionFactory").forEach(found -> reference(found, "value"));
    for (Element found : root.all("JMSPasswordCredential")) {
      checkUser(server.values().of(found, "userName").orElse(""), found.where(), server.report());
    }
    Stream.of("Resource", "resource-ref", "resource-env-ref")
        .flatMap(kind -> root.all(kind).stream())
        .filter(JmsUsageCheck::isOfFactory)
        .forEach(
            found ->
                Stream.of("lookup", "mappedName", "lookup-name", "mapped-name", "jndi-name")
                    .forEach(field -> reference(found, field)));
  }

  private static boolean isOfFactory(Element reference) {
    return Stream.of("type", "res-type", "resource-env-ref-type")
        .flatMap(field -> reference.raw(field).stream())
        .anyMatch(type -> type.matches("(?s).*jms[./]\\w*ConnectionFactory.*"));
  }

  /** A name of the application itself is checked where it is defined. */
  private void reference(Element element, String field) {
    Report report = server.report();
    String where = element.where();
    String name = server.values().of(element, field).orElse("");
    if (server.isOfOtherBroker(name)) {
      report.note(where, "a use of " + name, ServerConfiguration.SECOND_RESOURCE);
    } else if (name.matches("(java:)?/?ConnectionFactory")) {
      PLAIN_FACTORY.report(report, where, name);
    } else if (REMOTE_FACTORY.pattern().matcher(name).matches()
        || name.contains("jboss/exported/")) {
      REMOTE_FACTORY.report(report, where, name);
    } else if (!name.matches("|java:(comp|module|app)/.*|" + MOVED_FACTORY)) {
      report.note(
          where,
          "a use of " + name,
          "The move does not change this name. It reaches Restante only as an alias of java:/JmsXA, or as a factory of the adapter restante.");
    }
  }
}
