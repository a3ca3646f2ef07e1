package io.restante.amqp.connection;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.node.ClientClaims;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.keys.Sha256;
import io.restante.protocol.ErrorConditions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.ConnectionError;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;

/**
 * Lets only one connection on all nodes have a client id. With strict ids, a connection claims its
 * id when it opens. Otherwise it does so for its first unshared durable subscription in a domain,
 * so that other clients never wait for the claim of a dead node.
 */
@ApplicationScoped
public class ClientIds {

  private static final Symbol INVALID_FIELD = Symbol.valueOf("invalid-field");
  private static final Symbol CONTAINER_ID = Symbol.valueOf("container-id");
  private static final String TAKEN =
      "Another connection has this client id. Close it, or choose another id.";

  @Inject private ClientClaims claims;
  @Inject private TransactionRetry retry;

  /** The connection of this node that has each client id. */
  private final Map<String, String> holders = new ConcurrentHashMap<>();

  /** Spares the statement of a sweep on a node whose clients claim nothing. */
  private volatile boolean needsSweep;

  /**
   * Gives a client id to a connection. Returns the error for the client if that is not possible.
   */
  Optional<ErrorCondition> claim(String clientId, String connectionId) {
    try {
      if (take(clientId, connectionId)) {
        return Optional.empty();
      }
      ErrorCondition taken = ErrorConditions.of(AmqpError.INVALID_FIELD, TAKEN);
      // By this entry, Qpid JMS throws an InvalidClientIDException.
      taken.setInfo(Map.of(INVALID_FIELD, CONTAINER_ID));
      return Optional.of(taken);
    } catch (RuntimeException failure) {
      return Optional.of(
          ErrorConditions.of(ConnectionError.CONNECTION_FORCED, ErrorConditions.refusal(failure)));
    }
  }

  /**
   * Gives a client id to a connection within one domain, so that tenants cannot block each other.
   * Returns the name to {@link #release}.
   *
   * @throws RestanteException CONFLICT if another connection has the id there
   */
  String claimIn(String domain, String clientId, String connectionId) {
    String name = domain + "\0" + clientId;
    if (!take(name, connectionId)) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          TAKEN + " To receive on several connections, use a shared subscription.");
    }
    return name;
  }

  /** Frees a client id if the connection has it. After a failure, {@link #sweep} frees it. */
  void release(String clientId, String connectionId) {
    if (clientId != null && holders.remove(clientId, connectionId)) {
      tryTo(() -> claims.delete(claimOf(clientId, connectionId)));
    }
  }

  /** Deletes the claims of connections that have ended. */
  void sweep() {
    if (!needsSweep) {
      return;
    }
    needsSweep = false;
    tryTo(
        () -> {
          List<ClientClaims.Claim> stored = claims.ownOrForgotten();
          // A connection is in the map before its row is stored, so this order misses none.
          Set<String> open = Set.copyOf(holders.values());
          stored.stream()
              .filter(claim -> !open.contains(claim.connectionId()))
              .forEach(claims::delete);
        });
  }

  private boolean take(String clientId, String connectionId) {
    String holder = holders.putIfAbsent(clientId, connectionId);
    if (holder != null) {
      return holder.equals(connectionId);
    }
    boolean isStored = false;
    try {
      isStored = retry.call(() -> claims.store(claimOf(clientId, connectionId)));
      return isStored;
    } finally {
      if (!isStored) {
        holders.remove(clientId, connectionId);
      }
      needsSweep = true;
    }
  }

  private static ClientClaims.Claim claimOf(String clientId, String connectionId) {
    return new ClientClaims.Claim(Sha256.of(clientId), connectionId);
  }

  private void tryTo(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException failure) {
      needsSweep = true;
      FailureLog.failed("The release of a client id", failure);
    }
  }
}
