package io.restante.delivery.transfer;

import io.restante.identifier.Identifiers;
import io.restante.queue.QueueAddress;

/**
 * The queue to which a forward sends.
 *
 * @param peer the name of another installation, or null for this one
 * @param prefix the text before each message id, at most 64 characters; or null
 */
public record ForwardTarget(String peer, String domain, String queue, String prefix) {
  private static final int MAX_PREFIX_LENGTH = 64;

  public ForwardTarget {
    Identifiers.require("domain", domain);
    Identifiers.require("queue", queue);
    if (peer != null) {
      Identifiers.require("peer", peer);
    }
    if (prefix != null) {
      Identifiers.require("prefix", prefix, MAX_PREFIX_LENGTH);
    }
  }

  QueueAddress address() {
    return new QueueAddress(domain, queue);
  }

  String messageId(String inSource) {
    return prefix == null ? inSource : prefix + inSource;
  }
}
