package io.restante.access.ratelimit;

import io.restante.platform.config.AddressRange;
import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.SettingsReader;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The proxies whose headers are trusted for the address of the client.
 *
 * @param trusted the addresses of the proxies, {@code restante.proxy.trusted}
 * @param header the header that they use, {@code restante.proxy.header}
 */
record ProxyConfig(List<AddressRange> trusted, Optional<ForwardingHeader> header) {
  private static final String TRUSTED = "restante.proxy.trusted";
  private static final String HEADER = "restante.proxy.header";
  private static final String RANGES = "addresses and ranges such as 10.0.0.0/8, comma separated";

  ProxyConfig {
    trusted = List.copyOf(trusted);
  }

  static ProxyConfig read(SettingsReader settings) {
    ProxyConfig config =
        new ProxyConfig(
            settings.text(TRUSTED).map(ProxyConfig::ranges).orElse(List.of()),
            settings.text(HEADER).map(ProxyConfig::header));
    if (config.trusted.isEmpty() && config.header.isPresent()) {
      throw new ConfigurationException(TRUSTED, "", RANGES + ", if " + HEADER + " is set");
    }
    if (!config.trusted.isEmpty() && config.header.isEmpty()) {
      throw new ConfigurationException(
          HEADER, "", ForwardingHeader.NAMES + ", if " + TRUSTED + " is set");
    }
    return config;
  }

  boolean trusts(InetAddress address) {
    return trusted.stream().anyMatch(range -> range.contains(address));
  }

  private static List<AddressRange> ranges(String text) {
    return Arrays.stream(text.split(",", -1))
        .map(String::strip)
        .map(
            range ->
                AddressRange.parse(range)
                    .orElseThrow(() -> new ConfigurationException(TRUSTED, range, RANGES)))
        .toList();
  }

  private static ForwardingHeader header(String name) {
    return ForwardingHeader.named(name)
        .orElseThrow(() -> new ConfigurationException(HEADER, name, ForwardingHeader.NAMES));
  }

  @Override
  public String toString() {
    return header
        .map(h -> "client addresses from the header " + h.text() + " of the proxies " + trusted)
        .orElse("client addresses from connections only");
  }
}
