package io.restante.transaction.lastresource.table;

import io.restante.error.ErrorCode;
import io.restante.platform.config.WarningOnce;
import io.restante.transaction.lastresource.table.DecidingTransaction.PoolConnection;
import io.restante.transaction.lastresource.table.ServerInternals.PooledDatasource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/** Finds, among the resources of the thread's transaction, the datasource whose commit decides. */
public final class TransactionResources {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG =
      Logger.getLogger("io.restante.decision.table.ApplicationDatabases");

  private final ServerInternals server;
  private final ApplicationDatabase own;
  private final Function<Object, Optional<PoolConnection>> connections;
  private final Clock clock;

  /**
   * A datasource that an application has chosen for the decision of its transaction.
   *
   * @param deciding checks the table again, just before the commit
   */
  public record JoinedDatasource(String name, Supplier<EnlistedResources.OfApplication> deciding) {}

  /**
   * The resources of a transaction that commits in two phases.
   *
   * @param xaDatabases one for each connection of an XA datasource
   */
  public record SeveralResources(boolean hasRestanteDs, List<TwoPhaseCheck> xaDatabases) {}

  /**
   * @param own the database of {@code RestanteDS}
   * @param connections yields the connection of a pool that has enlisted a resource
   */
  TransactionResources(
      ServerInternals server,
      ApplicationDatabase own,
      Function<Object, Optional<PoolConnection>> connections,
      Clock clock) {
    this.server = server;
    this.own = own;
    this.connections = connections;
    this.clock = clock;
  }

  /**
   * Returns the resources of the thread's transaction.
   *
   * @param obstacle null, or why no datasource of an application may decide
   * @throws DecisionFailure if it is unknown whether the datasource has the table
   */
  public EnlistedResources enlisted(String obstacle) {
    try {
      Object transaction = server.transaction();
      List<Object> all = server.resources(transaction);
      List<Object> others =
          all.stream()
              .filter(
                  resource -> !server.nameOf(resource).equals(DecisionDatasource.OfRestante.NAME))
              .toList();
      if (others.isEmpty()) {
        return new EnlistedResources.OfRestante(
            new DecidingTransaction(
                server,
                transaction,
                new PoolConnection(own, false, null),
                own.check().result(true)));
      }
      boolean isXa = others.stream().allMatch(server::isXa);
      if (obstacle != null) {
        return unfit(all, obstacle, isXa);
      }
      if (all.size() == 1) {
        return ofApplication(transaction, others.get(0), isXa);
      }
      return ofSeveral(transaction, others, isXa)
          .orElseGet(
              () ->
                  unfit(
                      all,
                      "Beside other resources, only an XA datasource that can write the table restante_decision can decide about its messages. Its database must not be in memory.",
                      isXa));
    } catch (ServerInternals.Missing missing) {
      LOG.debug("The datasource of a transaction is not found.", missing);
      WarningOnce.log(missing.getMessage() + " Only RestanteDS commits together with messages.");
      return new EnlistedResources.Unfit(missing.getMessage(), false);
    }
  }

  /**
   * Lets a step run when all resources are enlisted, just before the thread's transaction commits.
   * The step must catch no error of SQL.
   *
   * @param afterEnd runs at least once after the commit or rollback
   */
  public void runAfterAllSynchronizations(Runnable beforeCommit, Runnable afterEnd) {
    server.runAfterAllSynchronizations(beforeCommit, afterEnd);
  }

  /** Returns the resources of the thread's transaction, unless it has only one or hides them. */
  public Optional<SeveralResources> several() {
    try {
      List<Object> all = server.resources(server.transaction());
      if (all.size() < 2) {
        return Optional.empty();
      }
      boolean hasRestanteDs = false;
      List<TwoPhaseCheck> xaDatabases = new ArrayList<>();
      for (Object resource : all) {
        if (server.nameOf(resource).equals(DecisionDatasource.OfRestante.NAME)) {
          hasRestanteDs = true;
        } else if (server.isXa(resource)) {
          connections
              .apply(resource)
              .map(connection -> (PooledDatasource) connection.database().datasource())
              .map(pooled -> new TwoPhaseCheck(server.delegateOf(resource), pooled))
              .ifPresent(xaDatabases::add);
        }
      }
      return Optional.of(new SeveralResources(hasRestanteDs, xaDatabases));
    } catch (ServerInternals.Missing missing) {
      WarningOnce.log(missing.getMessage() + " Do not use RestanteDS beside XA resources.");
      return Optional.empty();
    }
  }

  /**
   * Enlists a datasource in the thread's transaction. Returns nothing for {@code RestanteDS}.
   *
   * @throws DecisionFailure if it is unavailable, or cannot store a decision
   */
  public Optional<JoinedDatasource> join(DataSource datasource) {
    try (Connection handle = datasource.getConnection()) {
      Object transaction = server.transaction();
      boolean hasRestanteDs = false;
      for (Object resource : server.resources(transaction)) {
        if (server.nameOf(resource).equals(DecisionDatasource.OfRestante.NAME)) {
          hasRestanteDs = true;
        } else if (leadsTo(resource, handle)) {
          PoolConnection connection = connections.apply(resource).orElseThrow();
          var unused = usableTable(connection);
          return Optional.of(
              new JoinedDatasource(
                  server.nameOf(resource),
                  () -> deciding(transaction, resource, connection, usableTable(connection))));
        }
      }
      if (hasRestanteDs && !handle.getAutoCommit()) {
        return Optional.empty();
      }
      throw new DecisionFailure(
          ErrorCode.UNSUPPORTED_CAPABILITY,
          "The datasource of the inbox does not join the transaction. Use a datasource of the server with jta=true.",
          null);
    } catch (SQLException failure) {
      throw DecisionFailure.unavailable("the inbox's datasource", failure);
    } catch (ServerInternals.Missing missing) {
      throw new DecisionFailure(
          ErrorCode.UNSUPPORTED_CAPABILITY,
          "The datasource of the inbox must be a pool of WildFly. " + missing.getMessage(),
          missing);
    }
  }

  /**
   * Returns a view of the JNDI names of the pools in the thread's transaction. It outlasts the
   * transaction.
   */
  public Supplier<List<String>> enlistedNames() {
    try {
      Object transaction = server.transaction();
      // This fails now, and not later, on a server that hides its resources.
      var unused = server.resources(transaction);
      return () ->
          server.resources(transaction).stream()
              .filter(server::isOfPool)
              .map(server::nameOf)
              .toList();
    } catch (ServerInternals.Missing missing) {
      return List::of;
    }
  }

  /**
   * Returns true if Artemis has enlisted in the thread's transaction to deliver a message to an
   * MDB. The connections of applications belong to pools instead.
   */
  public boolean hasDeliveryOfArtemis() {
    try {
      return server.resources(server.transaction()).stream()
          .anyMatch(resource -> resource.getClass().getName().contains(".activemq."));
    } catch (ServerInternals.Missing missing) {
      return false;
    }
  }

  private EnlistedResources unfit(List<Object> resources, String obstacle, boolean isXa) {
    return new EnlistedResources.Unfit(
        "The transaction uses %s. %s"
            .formatted(
                resources.stream()
                    .map(server::nameOf)
                    .sorted()
                    .collect(Collectors.joining(" and ")),
                obstacle),
        isXa);
  }

  private EnlistedResources ofApplication(Object transaction, Object resource, boolean isXa) {
    Optional<PoolConnection> connection = connections.apply(resource);
    if (connection.isEmpty()) {
      return new EnlistedResources.Unfit(
          "The transaction uses %s. Only a datasource with its configured user can decide about its messages."
              .formatted(server.nameOf(resource)),
          isXa);
    }
    DecisionTableCheck.Result table = connection.get().database().check().result(!isXa);
    return table.obstacle() == null
        ? deciding(transaction, resource, connection.get(), table)
        : new EnlistedResources.Unfit(table.obstacle(), isXa);
  }

  /**
   * Chooses the first XA datasource by name that can decide. The server commits it together with
   * the other resources. A database in memory would lose the decision in a crash that they survive.
   */
  private Optional<EnlistedResources> ofSeveral(
      Object transaction, List<Object> resources, boolean areXa) {
    DecisionFailure unknown = null;
    for (Object resource :
        resources.stream()
            .filter(server::isXa)
            .sorted(Comparator.comparing(server::nameOf))
            .toList()) {
      try {
        Optional<PoolConnection> connection = connections.apply(resource);
        Optional<DecisionTableCheck.Result> table =
            connection
                .map(usable -> usable.database().check().result(!areXa))
                .filter(result -> result.obstacle() == null && !result.isInMemory())
                .filter(result -> isWritable(connection.get(), result.dialect()));
        if (table.isPresent()) {
          return Optional.of(deciding(transaction, resource, connection.get(), table.get()));
        }
      } catch (DecisionFailure outage) {
        unknown = outage;
      }
    }
    if (unknown != null) {
      throw unknown;
    }
    return Optional.empty();
  }

  private static boolean isWritable(PoolConnection connection, SqlDialect dialect) {
    DecisionDatasource datasource = connection.database().datasource();
    try (Connection handle = datasource.ofTransaction()) {
      // PostgreSQL's driver does not see SET TRANSACTION READ ONLY.
      return !handle.isReadOnly()
          && (dialect != SqlDialect.POSTGRESQL
              || new SqlSession(handle, dialect, 0)
                  .column("SHOW transaction_read_only", 0)
                  .contains("off"));
    } catch (SQLException failure) {
      if (DecisionFailure.ofRollback(datasource.name(), failure).isPresent()) {
        // The insert of the decision reports this, and so no other datasource commits the messages.
        return true;
      }
      throw DecisionFailure.of(datasource.name(), failure);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean leadsTo(Object resource, Connection handle) throws SQLException {
    Optional<PoolConnection> connection = connections.apply(resource);
    if (connection.isEmpty()) {
      return false;
    }
    try (Connection enlisted = connection.get().database().datasource().ofTransaction()) {
      return server.underlying(enlisted) == server.underlying(handle);
    }
  }

  private static DecisionTableCheck.Result usableTable(PoolConnection connection) {
    DecisionTableCheck.Result table = connection.database().check().result(true);
    if (table.obstacle() != null) {
      throw new DecisionFailure(ErrorCode.UNSUPPORTED_CAPABILITY, table.obstacle(), null);
    }
    return table;
  }

  private EnlistedResources.OfApplication deciding(
      Object transaction,
      Object resource,
      PoolConnection connection,
      DecisionTableCheck.Result table) {
    ApplicationDatabase database = connection.database();
    return new EnlistedResources.OfApplication(
        new DecidingTransaction(server, transaction, connection, table),
        database.marker(table.databaseId(), clock.instant()),
        connection.isXa()
                && database.datasource() instanceof ServerInternals.PooledDatasource pooled
            ? new OnePhaseCheck(server.delegateOf(resource), pooled.retirement())
            : null);
  }
}
