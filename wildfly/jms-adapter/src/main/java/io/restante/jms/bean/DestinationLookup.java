package io.restante.jms.bean;

import io.restante.jms.connection.DestinationMapper;
import io.restante.jms.spi.Place;
import io.restante.jms.spi.Refusal;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;

/**
 * Resolves the destination of an MDB, from JNDI or from its name. It is made during the activation,
 * because only that thread has the names of the application, such as {@code java:app}.
 */
@SuppressWarnings("BanJNDI") // The names come from the deployment, and never from a message.
final class DestinationLookup {

  private static final Pattern APPLICATION_JNDI_NAME =
      Pattern.compile("(java:(?:app|module|comp))/(.+)");

  /**
   * A plain name, or the beginning of an address. No JNDI name of a destination looks like this.
   */
  private static final Pattern ADDRESS =
      Pattern.compile("(?!java:)[^/]+|(/?(domains|queues|topics)/|queue://|topic://).+");

  private final Activation activation;
  private final Context names;
  private final String name;

  private volatile Destination object;

  DestinationLookup(Activation activation) throws NamingException {
    this.activation = activation;
    Matcher scoped = APPLICATION_JNDI_NAME.matcher(activation.destination());
    boolean isScoped = activation.usesJndi() && scoped.matches();
    names = isScoped ? InitialContext.doLookup(scoped.group(1)) : new InitialContext();
    name = isScoped ? scoped.group(2) : activation.destination();
  }

  /** Returns the name of the application whose bean this thread activates. */
  static String application() {
    try {
      return InitialContext.doLookup("java:app/AppName");
    } catch (NamingException unknown) {
      return "unknown";
    }
  }

  /**
   * Returns the source.
   *
   * @throws Refusal if its JNDI name is not bound yet, or to something else
   */
  Place find() {
    Place.Kind type = activation.type();
    Place plain = new Place(activation.destination(), type == null ? Place.Kind.QUEUE : type);
    if (!activation.usesJndi()) {
      return plain;
    }
    try {
      Object found = names.lookup(name);
      // While WildFly binds a name, the name is an empty context.
      if (found == null || found instanceof Context) {
        throw new NameNotFoundException(name);
      }
      Place place = bound(found, type);
      object = (Destination) found;
      return place;
    } catch (NamingException unbound) {
      // With a destinationType, Artemis also takes a plain name in destinationLookup.
      if ((!activation.isLookup() || type != null)
          && ADDRESS.matcher(activation.destination()).matches()) {
        return plain;
      }
      throw new Refusal(
          "NOT_FOUND",
          "The JNDI name %s is not bound. Define the destination, or give its plain name in the activation property destination."
              .formatted(activation.destination()),
          true);
    }
  }

  /**
   * Returns the source that Artemis takes for a {@code destination} which is not bound: the last
   * part of its name. The last part of a mailbox would name a queue that nobody has meant.
   */
  Optional<Place> byLastPart() {
    String last = name.substring(name.lastIndexOf('/') + 1);
    return activation.isLookup()
            || activation.looksLikeMailbox()
            || last.isEmpty()
            || last.startsWith("java:")
        ? Optional.empty()
        : Optional.of(
            new Place(last, Objects.requireNonNullElse(activation.type(), Place.Kind.QUEUE)));
  }

  /** Returns the object that {@link #find} has found in JNDI, or null. */
  Destination object() {
    return object;
  }

  private Place bound(Object found, Place.Kind type) {
    try {
      Place place =
          DestinationMapper.placeOf(found instanceof Destination destination ? destination : null);
      if (type == null || type == place.kind()) {
        return place;
      }
      throw invalid("does not have the type that the activation property destinationType names");
    } catch (JMSException noDestination) {
      throw invalid("is neither a queue nor a topic");
    }
  }

  private Refusal invalid(String fault) {
    return new Refusal(
        "VALIDATION_FAILED",
        "The JNDI name %s %s.".formatted(activation.destination(), fault),
        false);
  }
}
