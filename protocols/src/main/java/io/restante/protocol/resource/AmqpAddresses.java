package io.restante.protocol.resource;

import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses and formats the addresses of AMQP links and messages. */
public final class AmqpAddresses {
  private static final Pattern ADDRESS_PATTERN =
      Pattern.compile(
          "/?(?:domains/(?<domain>[^/]+)/)?(?:(?<kind>queues/|topics/|mailboxes/|queue://|topic://))?"
              + "(?<name>[^/]+)(?:/groups/(?<group>[^/]+))?/?");

  private static final String SYNTAX_HINT =
      " An address is NAME, /queues/NAME, /topics/NAME, /topics/NAME/groups/NAME or /mailboxes/NAME, with /domains/NAME in front for another domain.";
  private static final int MAX_QUOTED_ADDRESSES = 3;

  private AmqpAddresses() {}

  /**
   * Returns the resource of an address.
   *
   * @param isTopic whether a name without a kind is that of a topic
   * @throws RestanteException NOT_FOUND if the address is malformed
   */
  public static Address parse(String address, boolean isTopic) {
    Matcher parts = ADDRESS_PATTERN.matcher(address == null ? "" : address.strip());
    if (!parts.matches()) {
      throw malformed(address, "");
    }
    try {
      return resource(parts, isTopic || parts.group("group") != null);
    } catch (ValidationFailedException invalid) {
      throw malformed(address, " " + invalid.getMessage() + ".");
    }
  }

  /** Returns the full address of a resource. */
  public static String of(Address resource) {
    return "/domains/" + resource.domain() + "/" + resource.resource();
  }

  private static Address resource(Matcher parts, boolean isTopic) {
    String domain = Objects.requireNonNullElse(parts.group("domain"), Identifiers.MAIN_DOMAIN);
    String kind = Objects.requireNonNullElse(parts.group("kind"), isTopic ? "topics/" : "queues/");
    String name = parts.group("name");
    String group = parts.group("group");
    if (kind.startsWith("topic")) {
      TopicAddress topic = new TopicAddress(domain, name);
      return group == null ? topic : new GroupAddress(topic, group);
    }
    if (group != null) {
      throw malformed(parts.group(), "");
    }
    return kind.startsWith("queue")
        ? new QueueAddress(domain, name)
        : new MailboxAddress(domain, name);
  }

  /**
   * Returns a refusal that quotes the address if the resource was not found. Returns any other one
   * as it is.
   *
   * @param addresses those that the caller has sent. One of them is the cause
   */
  public static RestanteException named(RestanteException refusal, List<String> addresses) {
    if (!(refusal instanceof NotFoundException) || addresses.isEmpty()) {
      return refusal;
    }
    String quoted =
        addresses.stream()
            .limit(MAX_QUOTED_ADDRESSES)
            .map(Identifiers::quote)
            .collect(Collectors.joining(" or "));
    return new RestanteException(
        ErrorCode.NOT_FOUND,
        "There is no such resource at the address %s%s, or you have no grant for it."
            .formatted(quoted, addresses.size() > MAX_QUOTED_ADDRESSES ? " or another one" : ""));
  }

  /** A description is cut if it is long, so the forms of an address come last. */
  private static RestanteException malformed(String address, String detail) {
    return new RestanteException(
        ErrorCode.NOT_FOUND,
        "The address %s is malformed.%s%s"
            .formatted(
                Identifiers.quote(Objects.requireNonNullElse(address, "")), detail, SYNTAX_HINT));
  }
}
