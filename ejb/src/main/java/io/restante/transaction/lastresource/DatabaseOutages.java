package io.restante.transaction.lastresource;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.identifier.Address;
import io.restante.platform.database.DatabaseErrors;
import io.restante.transaction.lastresource.table.ApplicationDatabases;
import io.restante.transaction.lastresource.table.DecisionFailure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Distinguishes a database outage, which costs no delivery attempt, from a poison message that
 * breaks its own connection. Such a message would otherwise be redelivered without end.
 *
 * <p>A new connection also works right after a failover. So the first lost connection of a message
 * is free, and a further one on this node counts if the database answers.
 */
@ApplicationScoped
public class DatabaseOutages {
  private static final int REMEMBERED_MESSAGES = 10_000;

  /**
   * The SQL states of a connection that is refused, closed or killed, and of a cancelled commit.
   */
  private static final Pattern CONNECTION_LOST_STATES =
      Pattern.compile("0800[1346]|08S01|57P0.|57014|70100");

  @Inject private ApplicationDatabases databases;

  private final Cache<ReceivedMessageId, Boolean> losses =
      Caffeine.newBuilder()
          .maximumSize(REMEMBERED_MESSAGES)
          .expireAfterWrite(Duration.ofHours(1))
          .executor(Runnable::run)
          .build();

  /** Identifies a received message in all its deliveries. */
  public record ReceivedMessageId(Address source, String id) {}

  /**
   * Returns false for a database that is full or read-only, because a new connection works there.
   */
  public static boolean isLostConnection(Throwable failure) {
    return !DatabaseErrors.isReadOnly(failure)
        && DatabaseErrors.causes(failure)
            .anyMatch(
                cause ->
                    cause instanceof SQLException error
                        && (error.getCause() instanceof IOException
                            || error instanceof SQLRecoverableException
                            || error instanceof SQLNonTransientConnectionException
                            || CONNECTION_LOST_STATES
                                .matcher(String.valueOf(error.getSQLState()))
                                .matches()));
  }

  /**
   * Notes that a transaction has lost its connection. Returns true if each of its messages has lost
   * one before.
   */
  public boolean noteLoss(List<ReceivedMessageId> received) {
    boolean isRepeated = !received.isEmpty();
    for (ReceivedMessageId message : received) {
      isRepeated &= losses.asMap().put(message, true) != null;
    }
    return isRepeated;
  }

  /**
   * Returns true if an error that looks like an outage counts as an attempt. May wait for the
   * database.
   *
   * @param deciding the JNDI name of the datasource that has the decision, or null
   */
  public boolean costsAttempt(ReceivedMessageId message, Throwable failure, String deciding) {
    boolean isOfDeciding =
        DatabaseErrors.causes(failure).anyMatch(DecisionFailure.class::isInstance);
    String datasource = isOfDeciding ? deciding : ApplicationDatabases.RESTANTE_DS;
    if (datasource == null || !isLostConnection(failure) || !noteLoss(List.of(message))) {
      return false;
    }
    if (databases.outageOf(datasource, true).isPresent()) {
      losses.invalidate(message);
      return false;
    }
    return true;
  }
}
