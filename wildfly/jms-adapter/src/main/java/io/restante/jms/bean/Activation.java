package io.restante.jms.bean;

import io.restante.jms.connection.ArtemisWildcards;
import io.restante.jms.spi.Place;
import io.restante.jms.spi.Refusal;
import io.restante.jms.spi.Registry;
import io.restante.jms.spi.SourceRequest;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ResourceAdapter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The activation properties of a message-driven bean: those of Jakarta Messaging, and those of
 * Artemis that have a meaning here. WildFly warns of all others, and ignores them.
 */
public final class Activation implements ActivationSpec {

  private static final int DEFAULT_MAX_SESSION = 8;
  private static final int MAX_SESSION_LIMIT = 1_000;
  private static final Pattern MAILBOX = Pattern.compile("/?(domains/[^/]+/)?mailboxes/.+");
  private static final Pattern LOCAL_FACTORY =
      Pattern.compile(
          "(java:)?/?(JmsXA|(restante/)?ConnectionFactory|(jboss|comp)/DefaultJMSConnectionFactory)");

  private final Map<String, String> values = new HashMap<>();
  private ResourceAdapter adapter;
  private volatile String refusal;

  public void setDestinationLookup(String value) {
    put("destinationLookup", value);
  }

  public void setDestination(String value) {
    put("destination", value);
  }

  public void setDestinationType(String value) {
    put("destinationType", value);
  }

  public void setUseJNDI(String value) {
    put("useJNDI", value);
  }

  public void setSubscriptionDurability(String value) {
    put("subscriptionDurability", value);
  }

  public void setSubscriptionName(String value) {
    put("subscriptionName", value);
  }

  public void setClientId(String value) {
    put("clientId", value);
  }

  public void setClientID(String value) {
    put("clientId", value);
  }

  public void setMessageSelector(String value) {
    put("messageSelector", value);
  }

  public void setMaxSession(String value) {
    put("maxSession", value);
  }

  public void setTransactionTimeout(String value) {
    put("transactionTimeout", value);
  }

  public void setUser(String value) {
    put("user", value);
  }

  public void setUserName(String value) {
    put("user", value);
  }

  public void setAcknowledgeMode(String value) {
    put("acknowledgeMode", value);
  }

  public void setConnectorClassName(String value) {
    put("connectorClassName", value);
  }

  /** Restante trusts applications on the server. */
  public void setPassword(String ignored) {}

  /** All nodes share each durable subscription. */
  public void setShareSubscriptions(String value) {
    put("shareSubscriptions", value);
  }

  /** A bean needs no connection. */
  public void setConnectionFactoryLookup(String value) {
    put("connectionFactoryLookup", value);
  }

  /**
   * Throws only at the first call. WildFly keeps the MDB of a failed deployment, and activates it
   * again when the server resumes. A second exception would fail that resume for all applications.
   */
  @Override
  public void validate() throws InvalidPropertyException {
    if (refusal == null) {
      try {
        requireValid();
      } catch (InvalidPropertyException invalid) {
        refusal = invalid.getMessage();
        throw invalid;
      }
    }
  }

  /** Returns why {@link #validate} has refused the MDB, which then must not receive. */
  public Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  private void requireValid() throws InvalidPropertyException {
    if (destination() == null) {
      throw invalid(
          "destinationLookup", "is missing. Name the queue or topic in it, or in destination");
    }
    // Without a prefix, the name may still be that of a queue in JNDI.
    if (looksLikeMailbox() && !(usesJndi() && destination().startsWith("mailboxes/"))) {
      throw invalid(
          isLookup() ? "destinationLookup" : "destination",
          "is %s, but a message-driven bean cannot receive from a mailbox. Use the session bean Mailboxes, or name a queue or a topic"
              .formatted(destination()));
    }
    if (ArtemisWildcards.areIn(destination())) {
      throw invalid(
          isLookup() ? "destinationLookup" : "destination",
          "is %s, but %s".formatted(destination(), ArtemisWildcards.ADVICE));
    }
    requireOneOf(
        "destinationType",
        "((jakarta|javax)[.]jms[.])?(Queue|Topic|Destination)",
        "jakarta.jms.Queue or jakarta.jms.Topic");
    requireOneOf("subscriptionDurability", "Durable|NonDurable", "Durable or NonDurable");
    requireOneOf(
        "acknowledgeMode",
        "(Auto|Dups[-_]ok)[-_]acknowledge",
        "Auto-acknowledge or Dups-ok-acknowledge");
    requireOneOf("useJNDI", "true|false", "true or false");
    requireOneOf("transactionTimeout", "[0-9]{1,9}", "a number of seconds");
    String slots = "a number from 1 to " + MAX_SESSION_LIMIT;
    requireOneOf("maxSession", "[0-9]{1,9}", slots);
    if (slots() < 1 || slots() > MAX_SESSION_LIMIT) {
      throw invalid("maxSession", "must be " + slots);
    }
    if (isDurable() && type() != Place.Kind.QUEUE && !values.containsKey("subscriptionName")) {
      throw invalid("subscriptionName", "is missing. A durable subscription needs a name");
    }
    requireSelector();
    if (!values.getOrDefault("connectorClassName", "InVM").contains("InVM")) {
      throw invalid(
          "connectorClassName",
          "names a remote broker. Let this bean use the resource adapter activemq-ra");
    }
  }

  @Override
  public ResourceAdapter getResourceAdapter() {
    return adapter;
  }

  @Override
  public void setResourceAdapter(ResourceAdapter adapter) {
    this.adapter = adapter;
  }

  /** Returns a sentence for each property that asks for something, and has no effect. */
  List<String> ignoredWishes() {
    List<String> wishes = new ArrayList<>();
    if (isDurable() && "false".equalsIgnoreCase(values.get("shareSubscriptions"))) {
      wishes.add("shareSubscriptions=false has no effect. All nodes share a durable subscription.");
    }
    if (values.containsKey("connectionFactoryLookup")) {
      wishes.add(
          "connectionFactoryLookup has no effect. If that factory has a user or a clientId, give the bean these properties.");
    }
    return wishes;
  }

  /** Returns why the bean may get no messages from its source, although it can open it. */
  Optional<String> doubt() {
    return Optional.ofNullable(values.get("connectionFactoryLookup"))
        .filter(name -> !LOCAL_FACTORY.matcher(name).matches())
        .map(
            "connectionFactoryLookup has no effect, and the bean reads from Restante. If %s is the factory of another broker, let the bean name that resource adapter."
                ::formatted);
  }

  /** Returns the JNDI name, the name or the address of the source. */
  String destination() {
    return values.getOrDefault("destinationLookup", values.get("destination"));
  }

  boolean looksLikeMailbox() {
    return MAILBOX.matcher(destination()).matches();
  }

  boolean isLookup() {
    return values.containsKey("destinationLookup");
  }

  boolean usesJndi() {
    return isLookup() || !"false".equalsIgnoreCase(values.get("useJNDI"));
  }

  /** Returns the kind that {@code destinationType} names, or null. */
  Place.Kind type() {
    String type = values.getOrDefault("destinationType", "").toLowerCase(Locale.ROOT);
    if (type.endsWith("topic")) {
      return Place.Kind.TOPIC;
    }
    return type.endsWith("queue") ? Place.Kind.QUEUE : null;
  }

  /** Returns the request for the source. A queue ignores a durable subscription. */
  SourceRequest request(Place place) {
    SourceRequest.Named subscription =
        isDurable() && values.containsKey("subscriptionName")
            ? new SourceRequest.Named(
                values.get("clientId"), values.get("subscriptionName"), true, true)
            : null;
    return SourceRequest.ofConsumer(
        values.get("user"), place, subscription, values.get("messageSelector"));
  }

  int slots() {
    return values.containsKey("maxSession")
        ? Integer.parseInt(values.get("maxSession"))
        : DEFAULT_MAX_SESSION;
  }

  /** Returns the seconds that a transaction may take, or 0 for the server's default. */
  int transactionSeconds() {
    return Integer.parseInt(values.getOrDefault("transactionTimeout", "0"));
  }

  private boolean isDurable() {
    return "Durable".equalsIgnoreCase(values.get("subscriptionDurability"));
  }

  /** If Restante is not deployed yet, the bean reports a malformed selector as its last error. */
  private void requireSelector() throws InvalidPropertyException {
    try {
      Registry.engine().requireSelector(values.get("messageSelector"));
    } catch (Refusal refusal) {
      if (refusal.code().equals(Refusal.INVALID_SELECTOR)) {
        throw invalid("messageSelector", "is refused: the " + refusal.getMessage());
      }
    }
  }

  private void put(String name, String value) {
    refusal = null;
    if (value != null && !value.isBlank()) {
      values.put(name, value.strip());
    }
  }

  private void requireOneOf(String name, String pattern, String allowed)
      throws InvalidPropertyException {
    String value = values.get(name);
    if (value != null && !value.matches("(?i)" + pattern)) {
      throw invalid(name, "is \"%s\", but must be %s".formatted(value, allowed));
    }
  }

  private static InvalidPropertyException invalid(String name, String fault) {
    return new InvalidPropertyException("The activation property " + name + " " + fault + ".");
  }
}
