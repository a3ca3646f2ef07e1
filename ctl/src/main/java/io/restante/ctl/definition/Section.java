package io.restante.ctl.definition;

import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import java.util.List;
import java.util.stream.Stream;

/**
 * All things of one kind in a domain or a topic, or all principals. The forward or the push of a
 * source is the only member of its own section.
 *
 * @param owner the names of the domain and the topic
 */
record Section(Kind kind, List<String> owner) {
  /** The sections of a domain, in the order of the file. */
  static final List<Kind> OF_DOMAIN =
      List.of(Kind.QUEUE, Kind.MAILBOX, Kind.TOPIC, Kind.COLLECTION, Kind.SCHEDULE);

  static final Section PRINCIPALS = new Section(Kind.PRINCIPAL, List.of());

  static Section of(Address address) {
    return new Section(address.kind(), address.names().subList(0, address.names().size() - 1));
  }

  Address address(String name) {
    return new Address(kind, Stream.concat(owner.stream(), Stream.of(name)).toList());
  }
}
