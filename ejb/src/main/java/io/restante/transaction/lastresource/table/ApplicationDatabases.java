package io.restante.transaction.lastresource.table;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.engine.prepared.CommitId;
import io.restante.error.ErrorCode;
import io.restante.platform.config.ProcessState;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.database.pool.ConnectionPools;
import io.restante.transaction.lastresource.table.DecidingTransaction.PoolConnection;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/**
 * Keeps an {@link ApplicationDatabase} for each datasource that acts as logging last resource on
 * this node. It finds them by a transaction, or by a name.
 */
@ApplicationScoped
public class ApplicationDatabases {
  public static final String RESTANTE_DS = DecisionDatasource.OfRestante.NAME;

  private static final Logger LOG =
      Logger.getLogger("io.restante.decision.table.ApplicationDatabases");

  @Inject private SettingsReader settings;
  @Inject private Clock clock;
  @Resource private ManagedThreadFactory threads;

  @Resource(lookup = "java:jboss/TransactionManager")
  private TransactionManager transactions;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry registry;

  private final Map<Object, ApplicationDatabase> databases = new ConcurrentHashMap<>();

  /**
   * By the resource that a connection enlists. The search for its datasource takes milliseconds.
   */
  private final Cache<Object, Optional<PoolConnection>> connections =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

  /** Whether a JNDI name of a pool is that of a datasource, and not of a connection factory. */
  private final Map<String, Boolean> datasourceNames = new ConcurrentHashMap<>();

  private final DuplicateDatabaseIds duplicates = new DuplicateDatabaseIds();
  private ServerInternals server;
  private ApplicationDatabase.NodeContext shared;
  private ApplicationDatabase own;
  private volatile String installation;

  /**
   * A datasource that an application has chosen for the decision of its transaction.
   *
   * @param deciding checks the table again, just before the commit
   */
  public record JoinedDatasource(String name, Supplier<EnlistedResources.OfApplication> deciding) {}

  @PostConstruct
  void start() {
    server = new ServerInternals(transactions, registry);
    shared =
        new ApplicationDatabase.NodeContext(
            () -> installation,
            threads,
            clock,
            settings.flag("restante.jms.create-decision-table", false),
            settings.flag("restante.jms.pause-on-outage", false));
    own = database(DecisionDatasource.OfRestante.NAME, new DecisionDatasource.OfRestante());
  }

  /** Returns true if MDBs pause in an outage of their databases, and dead pools are flushed. */
  public boolean pausesBeans() {
    return shared.flushesPools();
  }

  /** Sets the id that the decisions of this installation have. */
  public void belongTo(String installationId) {
    installation = installationId;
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
      if (others.size() < all.size() && !ConnectionPools.hasOwn()) {
        // The preparation would wait for a second connection of the same pool.
        return unfit(
            all, "Apply the server's scripts of this release, which add RestanteOwnDS.", isXa);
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
   * Enlists a datasource in the thread's transaction. Returns nothing for {@code RestanteDS}.
   *
   * @throws DecisionFailure if it is unavailable, or cannot store a decision
   */
  public Optional<JoinedDatasource> join(DataSource datasource) {
    try (Connection handle = datasource.getConnection()) {
      Object transaction = server.transaction();
      boolean hasRestanteDs = false;
      for (Object resource : server.resources(transaction)) {
        if (server.nameOf(resource).equals(RESTANTE_DS)) {
          hasRestanteDs = true;
        } else if (leadsTo(resource, handle)) {
          PoolConnection connection = connectionOf(resource).orElseThrow();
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
   * Returns true if a JNDI name of {@link #enlistedNames} is that of an application's datasource.
   */
  public boolean isOfApplication(String name) {
    return !name.equals(RESTANTE_DS)
        && datasourceNames.computeIfAbsent(name, same -> !visibleBehind(name).isEmpty());
  }

  /** Opens a connection like those of {@code RestanteDS}, which belongs to no pool. */
  public Connection openOutsidePools() throws SQLException {
    return server.datasources(RESTANTE_DS).stream()
        .findAny()
        .orElseThrow(() -> new SQLException("RestanteDS is stopped.", "08000"))
        .open()
        .connection();
  }

  /**
   * Returns the databases behind a JNDI name. Of several, only the right one can decide a commit.
   */
  public DecisionLookup named(String name, Predicate<CommitId> exists) {
    try {
      boolean isStarting = ProcessState.isStarting();
      CandidateDatabases found =
          new CandidateDatabases(
              name,
              behind(name).stream()
                  .map(
                      each ->
                          new CandidateDatabases.Candidate(
                              commit -> each.recover(commit, exists), each::lastId))
                  .toList());
      return isStarting ? found.duringStart() : found;
    } catch (ServerInternals.Missing missing) {
      return commit -> CompletableFuture.failedFuture(missing);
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
   * Asks the database behind a JNDI name, and returns its outage.
   *
   * @param asksSeveral whether any database counts if several deployments have this name. Otherwise
   *     none does
   */
  public Optional<String> outageOf(String name, boolean asksSeveral) {
    List<ApplicationDatabase> found = visibleBehind(name);
    return asksSeveral || found.size() == 1
        ? found.stream().flatMap(each -> each.outage().stream()).findFirst()
        : Optional.empty();
  }

  /**
   * Lets the pools behind a JNDI name close the connections that they had at a {@code nanoTime}.
   */
  public void flushPools(String name, long time) {
    visibleBehind(name).forEach(each -> each.flushPool(time));
  }

  /** Returns true if a pool behind a JNDI name was flushed after a {@code nanoTime}. */
  public boolean wasFlushedSince(String name, long time) {
    return visibleBehind(name).stream().anyMatch(each -> each.wasFlushedSince(time));
  }

  /** Does {@link ApplicationDatabase#renewMarker} for each database that this node has used. */
  public void renewMarkers() {
    databases.values().forEach(ApplicationDatabase::renewMarker);
  }

  /** Begins to look for databases with one id. Only one thread may call this. */
  public void compareIds() {
    duplicates.compare(databases.values(), clock.instant());
  }

  /** Returns a warning for each id that different databases have. */
  public List<String> duplicateIds() {
    return duplicates.warnings();
  }

  /** Does {@link ApplicationDatabase#prune} for each database that this node has used. */
  public void prune(Function<String, Instant> before) {
    databases.values().forEach(database -> database.prune(before));
  }

  /**
   * Closes idle connections, and forgets removed datasources, whose drivers may be in an archive.
   */
  public void tidy() {
    databases.forEach(
        (key, database) -> {
          if (database.datasource().isUp()) {
            database.closeIfIdle();
          } else {
            databases.remove(key);
            connections.invalidateAll();
            database.close();
          }
        });
  }

  /** Returns a warning for each database that does not flush its commits. */
  public List<String> flushWarnings() {
    return databases.values().stream()
        .flatMap(each -> each.check().flushWarning().stream())
        .toList();
  }

  @PreDestroy
  void stop() {
    databases.values().forEach(ApplicationDatabase::close);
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
    Optional<PoolConnection> connection = connectionOf(resource);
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
        Optional<PoolConnection> connection = connectionOf(resource);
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
    Optional<PoolConnection> connection = connectionOf(resource);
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

  private Optional<PoolConnection> connectionOf(Object resource) {
    if (!server.isOfPool(resource)) {
      return Optional.empty();
    }
    return connections.get(
        resource,
        same ->
            server.datasources(server.nameOf(resource)).stream()
                .filter(pooled -> pooled.isEnlistedAs(resource))
                .findAny()
                .map(
                    pooled ->
                        new PoolConnection(
                            database(pooled.key(), pooled),
                            server.isXa(resource),
                            new AtomicReference<>())));
  }

  private List<ApplicationDatabase> visibleBehind(String name) {
    try {
      return behind(name);
    } catch (ServerInternals.Missing missing) {
      WarningOnce.log(missing.getMessage() + " No bean pauses in an outage of its database.");
      return List.of();
    }
  }

  private List<ApplicationDatabase> behind(String name) {
    return name.equals(DecisionDatasource.OfRestante.NAME)
        ? List.of(own)
        : server.datasources(name).stream().map(pooled -> database(pooled.key(), pooled)).toList();
  }

  private ApplicationDatabase database(Object key, DecisionDatasource datasource) {
    return databases.computeIfAbsent(key, same -> new ApplicationDatabase(datasource, shared));
  }
}
