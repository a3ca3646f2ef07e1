package io.restante.access.ratelimit;

import io.restante.platform.config.AddressRange;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The headers in which proxies name the client of a request. Each proxy adds an entry, a hop. */
enum ForwardingHeader {
  X_FORWARDED_FOR("X-Forwarded-For") {
    @Override
    String node(String hop) {
      return hop;
    }
  },
  /** RFC 7239. */
  FORWARDED("Forwarded") {
    private static final Pattern FOR =
        Pattern.compile("(?i)(?:^|.*;)\\s*for=(\"?)([^\";]*)\\1\\s*(?:;.*|$)");

    @Override
    String node(String hop) {
      Matcher matcher = FOR.matcher(hop);
      return matcher.matches() ? matcher.group(2) : "";
    }
  };

  static final String NAMES = "X-Forwarded-For or Forwarded";

  /** An address, or an IPv6 address in brackets, both perhaps with a port. */
  private static final Pattern NODE =
      Pattern.compile("(?:\\[([^\\]]*)\\]|([^:]*))(?::[0-9]{1,5})?");

  private final String text;

  ForwardingHeader(String text) {
    this.text = text;
  }

  static Optional<ForwardingHeader> named(String name) {
    return Arrays.stream(values()).filter(h -> h.text.equalsIgnoreCase(name)).findFirst();
  }

  String text() {
    return text;
  }

  /** Returns the part of a hop that names the client, perhaps with a port, or an empty text. */
  abstract String node(String hop);

  /** Returns the address of the client in a hop, if there is one. */
  Optional<InetAddress> address(String hop) {
    String node = node(hop.strip());
    Matcher matcher = NODE.matcher(node);
    if (!matcher.matches()) {
      return AddressRange.address(node);
    }
    return AddressRange.address(matcher.group(1) == null ? matcher.group(2) : matcher.group(1));
  }
}
