package io.restante.transaction.lastresource;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.inbox.InboxScope;
import io.restante.inbox.service.ConsumerResources;
import io.restante.platform.database.DatabaseErrors;
import io.restante.transaction.lastresource.table.ApplicationDatabases;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.function.Supplier;

/**
 * Recognizes an outage of a consumer's database, by the error or else by a question to the
 * database, because a consumer may hide the error. A message that always breaks its own connection
 * never dies in the inbox. The broker's limit of deliveries ends it.
 */
@ApplicationScoped
class InboxConsumerResources implements ConsumerResources {
  private static final int REMEMBERED_SCOPES = 10_000;

  /** PostgreSQL's state for a statement that has taken too long. */
  private static final String QUERY_CANCELLED = "57014";

  /** MariaDB's driver reports this error as a timeout. */
  private static final int CONNECTION_KILLED = 1927;

  /** The pool's error if it has no connection. */
  private static final String NO_CONNECTION = "IJ000453";

  @Inject private ApplicationDatabases databases;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry registry;

  /** A pool without a connection joins no transaction, so the names outlast the transaction. */
  private final Cache<InboxScope, List<String>> datasources =
      Caffeine.newBuilder().maximumSize(REMEMBERED_SCOPES).executor(Runnable::run).build();

  @Override
  public boolean isDeliveryOfArtemis() {
    return databases.ofTransaction().hasDeliveryOfArtemis();
  }

  @Override
  public void watch(InboxScope scope) {
    Supplier<List<String>> enlisted = databases.ofTransaction().enlistedNames();
    registry.registerInterposedSynchronization(
        new Synchronization() {
          @Override
          public void beforeCompletion() {}

          @Override
          public void afterCompletion(int status) {
            List<String> own = enlisted.get().stream().filter(databases::isOfApplication).toList();
            if (!own.isEmpty()) {
              datasources.put(scope, own);
            }
          }
        });
  }

  @Override
  public boolean isOutage(InboxScope scope, Throwable failure) {
    return showsOutage(failure)
        || datasources.asMap().getOrDefault(scope, List.of()).stream()
            .anyMatch(name -> databases.outageOf(name, false).isPresent());
  }

  /**
   * The errors of the pool have no state. It also has them for a transaction that has timed out.
   */
  static boolean showsOutage(Throwable failure) {
    return DatabaseErrors.causes(failure)
        .anyMatch(
            cause ->
                (cause instanceof SQLException error && error.getSQLState() != null)
                    ? !isSlowStatement(error)
                        && (DatabaseOutages.isLostConnection(error)
                            || DatabaseErrors.isOfWholeDatabase(error))
                    : String.valueOf(cause.getMessage()).startsWith(NO_CONNECTION));
  }

  private static boolean isSlowStatement(SQLException error) {
    return (error instanceof SQLTimeoutException && error.getErrorCode() != CONNECTION_KILLED)
        || QUERY_CANCELLED.equals(error.getSQLState());
  }
}
