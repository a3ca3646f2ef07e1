package io.restante.amqp.connection;

import io.restante.amqp.AmqpConfig;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of AMQP connections of a node: in total, per client address before the login,
 * and per principal after it.
 */
final class ConnectionLimits {
  private final AmqpConfig config;
  private final Map<String, Integer> withoutLogin = new HashMap<>();
  private final Map<String, Integer> ofPrincipals = new HashMap<>();
  private int all;

  ConnectionLimits(AmqpConfig config) {
    this.config = config;
  }

  /** Counts a new connection. Returns false if it is one too many. */
  synchronized boolean enter(String address) {
    if (all >= config.connections()
        || withoutLogin.getOrDefault(address, 0) >= config.withoutLogin()) {
      return false;
    }
    all++;
    withoutLogin.merge(address, 1, Integer::sum);
    return true;
  }

  /**
   * Counts a connection for its principal instead of its address. Returns false if it is one too
   * many.
   */
  synchronized boolean logIn(String address, String principalId) {
    if (ofPrincipals.getOrDefault(principalId, 0) >= config.perPrincipal()) {
      return false;
    }
    decrement(withoutLogin, address);
    ofPrincipals.merge(principalId, 1, Integer::sum);
    return true;
  }

  /**
   * @param principalId null unless {@link #logIn} has counted the connection
   */
  synchronized void leave(String address, String principalId) {
    all--;
    if (principalId == null) {
      decrement(withoutLogin, address);
    } else {
      decrement(ofPrincipals, principalId);
    }
  }

  private static void decrement(Map<String, Integer> counts, String key) {
    counts.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
  }
}
