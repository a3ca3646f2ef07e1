package io.restante.delivery.transfer;

import io.restante.access.Protection;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.http.HttpFailure;
import io.restante.platform.time.Ticker;
import io.restante.queue.OutgoingMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Keeps a {@link PeerClient} for each configured peer installation, and replaces it when its
 * settings change. Only the server's settings name the addresses of peers, so no caller can make
 * Restante call another address.
 */
@ApplicationScoped
class PeerRegistry {
  private static final Logger LOG = Logger.getLogger("io.restante.transfer.Peers");

  private final Map<String, PeerClient> clients = new HashMap<>();
  private final Set<String> changed = new HashSet<>();
  @Inject private Clock clock;
  private Map<String, PeerConfig> applied = Map.of();
  private LiveConfig<TransferConfig> config;

  @Inject
  void read(SettingsReader settings, Ticker ticker) {
    config = new LiveConfig<>(() -> TransferConfig.read(settings), ticker::nanos);
  }

  TransferConfig config() {
    return config.get();
  }

  /** Returns a result for each message, within the time limit. */
  List<SendResult> send(
      String name, List<OutgoingMessage> messages, Protection ofSource, Duration limit) {
    PeerClient client = client(name);
    if (client != null) {
      return client.send(messages, ofSource, limit);
    }
    String code =
        config().peers().containsKey(name) ? HttpFailure.TLS_FAILED.name() : "UNKNOWN_PEER";
    return Collections.nCopies(messages.size(), SendResult.undelivered(code, null));
  }

  /**
   * Returns the peers whose settings have changed since the last call. At the first call, these are
   * all.
   */
  synchronized Set<String> takeChanged() {
    applySettings();
    Set<String> names = Set.copyOf(changed);
    changed.clear();
    return names;
  }

  synchronized void close() {
    clients.values().forEach(PeerClient::close);
  }

  private synchronized PeerClient client(String name) {
    applySettings();
    return clients.get(name);
  }

  private void applySettings() {
    Map<String, PeerConfig> wanted = config().peers();
    applied.forEach(
        (name, peer) -> {
          if (!peer.equals(wanted.get(name)) && clients.containsKey(name)) {
            clients.remove(name).close();
          }
        });
    wanted.forEach(
        (name, peer) -> {
          if (!peer.equals(applied.get(name))) {
            open(name, peer);
          }
        });
    applied = wanted;
  }

  private void open(String name, PeerConfig peer) {
    try {
      clients.put(name, new PeerClient(peer, clock));
      changed.add(name);
    } catch (IOException | GeneralSecurityException e) {
      LOG.errorf(
          "The certificates for the peer %s cannot be read: %s. Check its settings trust, keystore and keystore-password.",
          name, e);
    }
  }
}
