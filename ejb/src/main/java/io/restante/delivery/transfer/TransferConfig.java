package io.restante.delivery.transfer;

import io.restante.identifier.Identifiers;
import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.SettingsReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of transfers.
 *
 * @param peers the other installations by their names; {@code restante.peers}
 * @param doubtAfter the age from which a message is not sent a second time; {@code
 *     restante.transfer.doubt-after}
 */
record TransferConfig(Map<String, PeerConfig> peers, Duration doubtAfter) {
  private static final String PEERS = "restante.peers";

  static TransferConfig read(SettingsReader settings) {
    Map<String, PeerConfig> peers = new TreeMap<>();
    for (String name :
        settings.text(PEERS).map(names -> List.of(names.split(" *, *"))).orElse(List.of())) {
      if (!Identifiers.isValid(name)) {
        throw new ConfigurationException(PEERS, name, "a list of identifiers, separated by commas");
      }
      peers.put(name, PeerConfig.read(settings, name));
    }
    return new TransferConfig(
        peers,
        settings.duration(
            "restante.transfer.doubt-after",
            Duration.ofDays(25),
            Duration.ofSeconds(30),
            Duration.ofDays(3650)));
  }
}
