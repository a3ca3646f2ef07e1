package io.restante.delivery.webhook;

import io.restante.platform.config.AddressRange;
import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.SettingsReader;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hosts that webhooks or pushes may call, as a setting lists them. By default, there are none.
 *
 * <p>A name allows calls to this host, but only to its public addresses. An address or a range
 * allows calls to these addresses, also to private ones. The URL can have such an address, or an
 * allowed name that has this address.
 */
public record AllowedHosts(List<NameRule> names, List<AddressRule> addresses) {
  private static final String EXPECTED_FORMAT =
      "names such as hooks.example.org, *.example.org or hooks.example.org:8443, and addresses or"
          + " ranges such as 10.1.0.0/16, comma separated";
  private static final Pattern WITH_PORT = Pattern.compile("(.+):(\\d{1,5})");
  private static final int MAX_PORT = 65_535;
  private static final int ANY_PORT = 0;

  public AllowedHosts {
    names = List.copyOf(names);
    addresses = List.copyOf(addresses);
  }

  /**
   * Parses the setting.
   *
   * @throws ConfigurationException if an entry is neither a name nor an address
   */
  static AllowedHosts parse(String setting, String text) {
    List<NameRule> names = new ArrayList<>();
    List<AddressRule> addresses = new ArrayList<>();
    for (String entry : Arrays.stream(text.split(",", -1)).map(String::strip).toList()) {
      Optional<AddressRule> address = address(entry);
      Optional<NameRule> name = address.isPresent() ? Optional.empty() : name(entry);
      address.ifPresent(addresses::add);
      name.ifPresent(names::add);
      if (address.isEmpty() && name.isEmpty()) {
        throw new ConfigurationException(setting, entry, EXPECTED_FORMAT);
      }
    }
    return new AllowedHosts(names, addresses);
  }

  /** Reads a setting, as {@link #parse} does. */
  public static AllowedHosts read(SettingsReader settings, String setting) {
    return settings.text(setting).map(text -> parse(setting, text)).orElseGet(AllowedHosts::none);
  }

  static AllowedHosts none() {
    return new AllowedHosts(List.of(), List.of());
  }

  /** Returns true if the host is on the list. Does not check the addresses of a name. */
  boolean lists(WebhookUrl url) {
    Optional<InetAddress> literal = url.literal();
    return literal.isPresent()
        ? lists(literal.get(), url.effectivePort())
        : names.stream().anyMatch(rule -> rule.matches(url.host(), url.effectivePort()));
  }

  /** Returns true if a listed host may have this address. */
  boolean permits(InetAddress address, int port) {
    return PublicAddresses.contain(address) || lists(address, port);
  }

  private boolean lists(InetAddress address, int port) {
    return addresses.stream().anyMatch(rule -> rule.matches(address, port));
  }

  private static Optional<AddressRule> address(String entry) {
    Optional<AddressRange> whole = AddressRange.parse(unbracketed(entry));
    if (whole.isPresent()) {
      return whole.map(range -> new AddressRule(range, ANY_PORT));
    }
    Matcher parts = WITH_PORT.matcher(entry);
    return isWithPort(parts)
        ? AddressRange.parse(unbracketed(parts.group(1)))
            .map(range -> new AddressRule(range, Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  private static Optional<NameRule> name(String entry) {
    Matcher parts = WITH_PORT.matcher(entry);
    boolean withPort = isWithPort(parts);
    String name = (withPort ? parts.group(1) : entry).toLowerCase(Locale.ROOT);
    boolean wildcard = name.startsWith("*.");
    String host = wildcard ? name.substring(2) : name;
    return WebhookUrl.isName(host)
        ? Optional.of(
            new NameRule(host, wildcard, withPort ? Integer.parseInt(parts.group(2)) : ANY_PORT))
        : Optional.empty();
  }

  private static boolean isWithPort(Matcher parts) {
    if (!parts.matches()) {
      return false;
    }
    int port = Integer.parseInt(parts.group(2));
    return port > 0 && port <= MAX_PORT;
  }

  private static String unbracketed(String text) {
    return text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
  }

  @Override
  public String toString() {
    return names.isEmpty() && addresses.isEmpty()
        ? "no hosts"
        : names + " and addresses " + addresses;
  }

  /**
   * An allowed name.
   *
   * @param wildcard whether the rule is for all names below this one, but not for this one itself
   * @param port the only allowed port, or 0 for all
   */
  record NameRule(String name, boolean wildcard, int port) {
    boolean matches(String host, int aPort) {
      return (port == ANY_PORT || port == aPort)
          && (wildcard ? host.endsWith("." + name) : host.equals(name));
    }

    @Override
    public String toString() {
      return (wildcard ? "*." : "") + name + (port == ANY_PORT ? "" : ":" + port);
    }
  }

  /**
   * Allowed addresses.
   *
   * @param port the only allowed port, or 0 for all
   */
  record AddressRule(AddressRange range, int port) {
    boolean matches(InetAddress address, int aPort) {
      return (port == ANY_PORT || port == aPort) && range.contains(address);
    }

    @Override
    public String toString() {
      return range + (port == ANY_PORT ? "" : " port " + port);
    }
  }
}
