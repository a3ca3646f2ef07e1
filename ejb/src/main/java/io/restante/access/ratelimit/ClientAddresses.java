package io.restante.access.ratelimit;

import io.restante.platform.config.AddressRange;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the address of the client that has sent a request.
 *
 * <p>This is the address of the connection, unless it belongs to a trusted proxy. Then it is the
 * last address in the header that does not belong to a trusted proxy. Earlier entries may be forged
 * by the client. If an entry is not an address, the client is the proxy that has added it.
 */
@ApplicationScoped
public class ClientAddresses {
  private LiveConfig<ProxyConfig> config;

  /** For the container. */
  protected ClientAddresses() {}

  @Inject
  public ClientAddresses(SettingsReader settings, Ticker ticker) {
    config = new LiveConfig<>(() -> ProxyConfig.read(settings), ticker::nanos);
  }

  /**
   * Returns the client as the rate limits count it: an IPv4 address, or the first 64 bits of an
   * IPv6 address, because a client can use all addresses with them.
   *
   * @param peer the address at the other end of the connection
   * @param headers returns the values of a header of the request, in their order
   */
  public String of(String peer, Function<String, List<String>> headers) {
    return AddressRange.address(withoutZone(peer))
        .map(address -> of(address, headers))
        .orElse(peer);
  }

  /** Returns the same for an address that needs no parsing. */
  public String of(InetAddress peer, Function<String, List<String>> headers) {
    return AddressRange.ofClient(client(config.get(), peer, headers)).toString();
  }

  /**
   * Returns the same for a socket. If the server takes the address from a header, it has only the
   * text.
   */
  public String of(InetSocketAddress peer, Function<String, List<String>> headers) {
    return peer.isUnresolved() ? of(peer.getHostString(), headers) : of(peer.getAddress(), headers);
  }

  /** Returns the current settings, for the log. */
  String describe() {
    return config.get().toString();
  }

  private static InetAddress client(
      ProxyConfig proxies, InetAddress peer, Function<String, List<String>> headers) {
    InetAddress client = peer;
    if (proxies.header().isEmpty() || !proxies.trusts(peer)) {
      return client;
    }
    ForwardingHeader header = proxies.header().get();
    String[] hops = String.join(",", headers.apply(header.text())).split(",", -1);
    for (int i = hops.length - 1; i >= 0 && proxies.trusts(client); i--) {
      Optional<InetAddress> before = header.address(hops[i]);
      if (before.isEmpty()) {
        return client;
      }
      client = before.get();
    }
    return client;
  }

  private static String withoutZone(String address) {
    int zone = address.indexOf('%');
    return zone < 0 ? address : address.substring(0, zone);
  }
}
