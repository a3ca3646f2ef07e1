package io.restante.amqp.connection;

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

/** With strict ids, lets only one connection on all nodes have a client id. */
@ApplicationScoped
public class ClientIds {

  private static final Symbol INVALID_FIELD = Symbol.valueOf("invalid-field");
  private static final Symbol CONTAINER_ID = Symbol.valueOf("container-id");

  @Inject private ClientClaims claims;
  @Inject private TransactionRetry retry;

  /** The connection of this node that has each client id. */
  private final Map<String, String> holders = new ConcurrentHashMap<>();

  /**
   * Gives a client id to a connection. Returns the error for the client if that is not possible.
   */
  Optional<ErrorCondition> claim(String clientId, String connectionId) {
    try {
      if (holders.putIfAbsent(clientId, connectionId) == null
          && retry.call(() -> claims.store(claimOf(clientId, connectionId)))) {
        return Optional.empty();
      }
      holders.remove(clientId, connectionId);
      ErrorCondition taken =
          ErrorConditions.of(
              AmqpError.INVALID_FIELD,
              "Another connection has this client id. Close it, or choose another id.");
      // By this entry, Qpid JMS throws an InvalidClientIDException.
      taken.setInfo(Map.of(INVALID_FIELD, CONTAINER_ID));
      return Optional.of(taken);
    } catch (RuntimeException failure) {
      holders.remove(clientId, connectionId);
      return Optional.of(
          ErrorConditions.of(ConnectionError.CONNECTION_FORCED, ErrorConditions.refusal(failure)));
    }
  }

  /** Frees a client id if the connection has it. After a failure, {@link #sweep} frees it. */
  void release(String clientId, String connectionId) {
    if (clientId != null && holders.remove(clientId, connectionId)) {
      tryTo(() -> claims.delete(claimOf(clientId, connectionId)));
    }
  }

  /** Deletes the claims of connections that have ended. */
  void sweep() {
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

  private static ClientClaims.Claim claimOf(String clientId, String connectionId) {
    return new ClientClaims.Claim(Sha256.of(clientId), connectionId);
  }

  private static void tryTo(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException failure) {
      FailureLog.failed("The release of a client id", failure);
    }
  }
}
