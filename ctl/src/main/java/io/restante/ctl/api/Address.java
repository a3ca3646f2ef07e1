package io.restante.ctl.api;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.terminal.Failure;
import io.restante.identifier.Identifiers;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names one thing on the server. A forward or a push has the name of its source.
 *
 * @param names the domain, for a group the topic, and the name. A principal has only its name
 */
public record Address(Kind kind, List<String> names) implements Comparable<Address> {
  public static Address of(Kind kind, String... names) {
    return new Address(kind, List.of(names));
  }

  /** Returns the address for a name on the command line. That of a group is {@code topic/group}. */
  public static Address named(Kind kind, String domain, String name) {
    if (kind == Kind.DOMAIN || kind == Kind.PRINCIPAL) {
      return of(kind, name).valid();
    }
    if (kind == Kind.PUSH) {
      boolean ofQueue = name.matches("(queues/)?[^/]*");
      return new Address(
          kind,
          (ofQueue ? parse(domain, name, Kind.QUEUE) : named(Kind.GROUP, domain, name)).names);
    }
    if (kind != Kind.GROUP) {
      return of(kind, domain, name).valid();
    }
    Matcher parts = Pattern.compile("(?:topics/)?([^/]+)/(?:groups/)?([^/]+)").matcher(name);
    if (!parts.matches()) {
      throw Failure.invalid("Name a group with its topic, such as prices/billing.");
    }
    Identifiers.require("topic", parts.group(1), Kind.TOPIC.longestName());
    return of(kind, domain, parts.group(1), parts.group(2)).valid();
  }

  /**
   * Returns the address for a resource as a grant names it, such as {@code topics/prices}.
   *
   * @param kinds the kinds that the command supports. A plain name has the first one
   */
  public static Address parse(String domain, String resource, Kind... kinds) {
    int slash = resource.indexOf('/');
    if (slash < 0) {
      return named(kinds[0], domain, resource);
    }
    String word =
        resource.matches("topics/[^/]+/groups/.*") ? "group" : resource.substring(0, slash);
    boolean isShortGroup = Kind.named(word).isEmpty() && slash == resource.lastIndexOf('/');
    if (List.of(kinds).contains(Kind.GROUP) && (isShortGroup || kinds.length == 1)) {
      return named(Kind.GROUP, domain, resource);
    }
    Optional<Kind> kind = Kind.named(word).filter(List.of(kinds)::contains);
    if (kind.isEmpty()) {
      throw Failure.invalid(
          "This command does not take %s. Use one of these: %s."
              .formatted(
                  resource,
                  Stream.of(kinds)
                      .map(k -> k == Kind.GROUP ? "topics/NAME/groups/NAME" : k.plural() + "/NAME")
                      .collect(Collectors.joining(", "))));
    }
    return named(kind.get(), domain, resource.substring(slash + 1));
  }

  /**
   * Returns this address.
   *
   * @throws ValidationFailedException if nothing can have its name
   */
  public Address valid() {
    String field = "The name of a " + kind.word();
    Identifiers.require(field, name(), kind.longestName());
    Identifiers.requireNewName(field, name());
    return this;
  }

  public String domain() {
    return names.get(0);
  }

  public String name() {
    return names.get(names.size() - 1);
  }

  /**
   * Returns the topic of a group, the source of a forward or a push, or the domain of another
   * resource.
   */
  public Address parent() {
    return switch (kind) {
      case GROUP -> new Address(Kind.TOPIC, names.subList(0, 2));
      case FORWARD -> new Address(Kind.QUEUE, names);
      case MAILBOX_FORWARD -> new Address(Kind.MAILBOX, names);
      case PUSH -> new Address(names.size() > 2 ? Kind.GROUP : Kind.QUEUE, names);
      default -> of(Kind.DOMAIN, domain());
    };
  }

  /** Returns a read of this path, or of one below it, such as {@code /events}. */
  public Request get(String below, Object... more) {
    return Request.get(template() + below, namesAnd(more));
  }

  public Request post(String below, Object... more) {
    return Request.post(template() + below, namesAnd(more));
  }

  public Request put(JsonObject body) {
    return put("", body);
  }

  public Request put(String below, JsonObject body) {
    return Request.put(template() + below, names.toArray()).body(body);
  }

  public Request delete() {
    return delete("");
  }

  public Request delete(String below, Object... more) {
    return Request.delete(template() + below, namesAnd(more));
  }

  /** Returns the name on the command line: {@code orders}, or {@code prices/billing}. */
  public String shortName() {
    return String.join("/", names.subList(Math.min(1, names.size() - 1), names.size()));
  }

  private Object[] namesAnd(Object... more) {
    return Stream.concat(names.stream(), Stream.of(more)).toArray();
  }

  private String template() {
    return kind == Kind.PUSH ? parent().template() + kind.template() : kind.template();
  }

  /** Returns the names with slashes: {@code main/orders}. */
  public String path() {
    return String.join("/", names);
  }

  @Override
  public int compareTo(Address other) {
    return kind == other.kind ? path().compareTo(other.path()) : kind.compareTo(other.kind);
  }

  @Override
  public String toString() {
    return kind.word() + ' ' + path();
  }
}
