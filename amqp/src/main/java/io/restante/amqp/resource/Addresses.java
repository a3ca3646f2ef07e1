package io.restante.amqp.resource;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The addresses of links and messages. */
public final class Addresses {
  private static final Pattern FORM =
      Pattern.compile(
          "/?(?:domains/(?<domain>[^/]+)/)?(?:(?<kind>queues/|topics/|mailboxes/|queue://|topic://))?"
              + "(?<name>[^/]+)(?:/groups/(?<group>[^/]+))?/?");

  private Addresses() {}

  /**
   * Returns the resource of an address.
   *
   * @param isTopic whether a name without a kind is that of a topic
   * @throws RestanteException NOT_FOUND if the address is malformed
   */
  public static Address parse(String address, boolean isTopic) {
    Matcher parts = FORM.matcher(address == null ? "" : address.strip());
    if (!parts.matches()) {
      throw malformed("");
    }
    try {
      return resource(parts, isTopic || parts.group("group") != null);
    } catch (ValidationFailedException invalid) {
      throw malformed(" " + invalid.getMessage());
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
      throw malformed("");
    }
    return kind.startsWith("queue")
        ? new QueueAddress(domain, name)
        : new MailboxAddress(domain, name);
  }

  private static RestanteException malformed(String detail) {
    return new RestanteException(
        ErrorCode.NOT_FOUND,
        "An address is NAME, /queues/NAME, /topics/NAME, /topics/NAME/groups/NAME or /mailboxes/NAME, with /domains/NAME in front for another domain."
            + detail);
  }
}
