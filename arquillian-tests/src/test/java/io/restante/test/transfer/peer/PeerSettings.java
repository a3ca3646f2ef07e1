package io.restante.test.transfer.peer;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.LiveSettings;
import java.net.URI;

/** The settings of one peer on a running node. */
public record PeerSettings(LiveSettings settings, String name, String token)
    implements AutoCloseable {

  /** Configures a peer, with the token of a new principal that may send to the target domain. */
  public static PeerSettings of(LiveSettings settings, URI url, TestDomain target) {
    String token = target.principal(target.grant("queue:enqueue", "queues/*")).token();
    PeerSettings peer = new PeerSettings(settings, TestDomain.unique("peer"), token);
    settings.set("restante.peers", peer.name());
    return peer.set("url", url).set("token", token).apply();
  }

  PeerSettings set(String setting, Object value) {
    settings.set("restante.peer." + name + "." + setting, value.toString());
    return this;
  }

  PeerSettings apply() {
    settings.apply();
    return this;
  }

  @Override
  public void close() {
    settings.close();
  }
}
