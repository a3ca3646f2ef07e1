package io.restante.delivery.webhook;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Supplier;

/**
 * Decides which hosts webhooks and pushes may call. Otherwise a caller could use this server to
 * reach hosts in its internal network.
 *
 * <p>The host must be listed. All current addresses of its name must be public or listed. A call
 * must connect to one of these checked addresses, and must not resolve the name again.
 */
public final class WebhookGuard {
  private final Supplier<AllowedHosts> allowed;
  private final Resolver resolver;

  public WebhookGuard(Supplier<AllowedHosts> allowed, Resolver resolver) {
    this.allowed = allowed;
    this.resolver = resolver;
  }

  /** Asks a name service, and waits for it. */
  public interface Resolver {
    InetAddress[] addresses(String host) throws UnknownHostException;
  }

  /**
   * Returns the addresses that a webhook may call now, in the order of the name service.
   *
   * @throws WebhookRefusedException if the host or one of its addresses is not allowed
   */
  public List<InetAddress> resolve(WebhookUrl url) throws WebhookRefusedException {
    AllowedHosts list = allowed.get();
    if (!list.lists(url)) {
      throw new WebhookRefusedException(WebhookRefusedException.HOST);
    }
    List<InetAddress> addresses = addresses(url);
    boolean all =
        addresses.stream().allMatch(address -> list.permits(address, url.effectivePort()));
    if (addresses.isEmpty() || !all) {
      throw new WebhookRefusedException(WebhookRefusedException.ADDRESS);
    }
    return addresses;
  }

  /**
   * Requires that the URL may be called now.
   *
   * @param setting the name of the list, for the error
   * @throws RestanteException WEBHOOK_REFUSED if the host or one of its addresses is not allowed
   */
  public void requireAllowed(WebhookUrl url, String setting) {
    try {
      resolve(url);
    } catch (WebhookRefusedException e) {
      throw new RestanteException(
          ErrorCode.WEBHOOK_REFUSED,
          e.code().equals(WebhookRefusedException.HOST)
              ? "The host of url is not allowed. Ask an administrator to add it to " + setting + "."
              : "The host of url has no address, or a private one that is not in " + setting + ".");
    }
  }

  private List<InetAddress> addresses(WebhookUrl url) throws WebhookRefusedException {
    if (url.literal().isPresent()) {
      return List.of(url.literal().get());
    }
    try {
      return List.of(resolver.addresses(url.host()));
    } catch (UnknownHostException e) {
      throw new WebhookRefusedException(WebhookRefusedException.UNKNOWN);
    }
  }
}
