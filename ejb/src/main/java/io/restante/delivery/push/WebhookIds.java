package io.restante.delivery.push;

import io.restante.identifier.Address;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.keys.Sha256;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.HexFormat;

/**
 * Computes the header {@code webhook-id}, by which an endpoint deduplicates pushed messages. The id
 * is the same for each attempt, on each node, and with each secret.
 *
 * <p>The release {@code 448516b9} hashes only the source and the id of the message, which a later
 * message can have again. Messages keep that id if they were stored while such a node ran. The
 * installation stores the time from which none runs.
 */
@ApplicationScoped
class WebhookIds {

  private static final int ID_BYTES = 16;

  @Inject private PushStore store;

  /** Null while it is not known. It never changes afterwards. */
  private volatile Instant since;

  /** Reads the time, or stores it if there is none. To be called after each receive. */
  void readUnlessKnown() {
    if (since == null) {
      store.callIdsSince().ifPresent(time -> since = time);
    }
  }

  String of(Address source, PushedMessage message) {
    String name = KeyRing.purpose("push", source.domain(), source.resource(), message.id());
    if (since != null && !message.storedAt().isBefore(since)) {
      name += " " + message.number() + " " + message.storedAt().toEpochMilli();
    }
    byte[] hash = Sha256.of(name);
    return "msg_" + HexFormat.of().formatHex(hash, 0, ID_BYTES);
  }
}
