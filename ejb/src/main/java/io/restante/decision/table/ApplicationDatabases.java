package io.restante.decision.table;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.config.Settings;
import io.restante.config.WarningOnce;
import io.restante.decision.table.Deciding.PoolConnection;
import io.restante.prepared.CommitId;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** The databases that decide commits on this node. It finds them by a transaction, or by a name. */
@ApplicationScoped
public class ApplicationDatabases {
  private static final Logger LOG = Logger.getLogger(ApplicationDatabases.class);

  @Inject private Settings settings;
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

  private ServerInternals server;
  private ApplicationDatabase.Shared shared;
  private ApplicationDatabase own;
  private volatile String installation;

  @PostConstruct
  void start() {
    server = new ServerInternals(transactions, registry);
    shared =
        new ApplicationDatabase.Shared(
            () -> installation,
            threads,
            clock,
            settings.flag("restante.jms.create-decision-table", false));
    own = database(Datasource.OfRestante.NAME, new Datasource.OfRestante());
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
  public Enlisted enlisted(String obstacle) {
    try {
      Object transaction = server.transaction();
      List<Object> all = server.resources(transaction);
      List<Object> others =
          all.stream()
              .filter(resource -> !server.nameOf(resource).equals(Datasource.OfRestante.NAME))
              .toList();
      if (others.isEmpty()) {
        return new Enlisted.OfRestante(
            new Deciding(
                server,
                transaction,
                new PoolConnection(own, false, null),
                own.check().result(true)));
      }
      boolean isXa = others.stream().allMatch(server::isXa);
      if (obstacle != null || all.size() > 1) {
        return new Enlisted.Unfit(
            "The transaction uses %s. %s"
                .formatted(
                    all.stream().map(server::nameOf).sorted().collect(Collectors.joining(" and ")),
                    obstacle == null
                        ? "Only a single datasource can decide about its messages."
                        : obstacle),
            isXa);
      }
      return ofApplication(transaction, others.get(0), isXa);
    } catch (ServerInternals.Missing missing) {
      LOG.debug("The datasource of a transaction is not found.", missing);
      WarningOnce.log(missing.getMessage() + " Only RestanteDS commits together with messages.");
      return new Enlisted.Unfit(missing.getMessage(), false);
    }
  }

  /**
   * Returns the databases behind a JNDI name. Of several, only the right one can decide a commit.
   */
  public Decisions named(String name, Predicate<CommitId> exists) {
    List<ApplicationDatabase> found;
    try {
      found =
          name.equals(Datasource.OfRestante.NAME)
              ? List.of(own)
              : server.datasources(name).stream()
                  .map(pooled -> database(pooled.key(), pooled))
                  .toList();
    } catch (ServerInternals.Missing missing) {
      return commit -> CompletableFuture.failedFuture(missing);
    }
    return commit -> {
      CompletableFuture<Boolean> decision =
          CompletableFuture.failedFuture(
              DecisionFailure.outage("This node has no datasource %s.".formatted(name)));
      for (ApplicationDatabase database : found) {
        decision = decision.exceptionallyCompose(other -> database.recover(commit, exists));
      }
      return decision;
    };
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

  private Enlisted ofApplication(Object transaction, Object resource, boolean isXa) {
    String name = server.nameOf(resource);
    Optional<PoolConnection> connection =
        connections.get(
            resource,
            same ->
                server.datasources(name).stream()
                    .filter(ServerInternals.Pooled::isEnlisted)
                    .findAny()
                    .map(
                        pooled ->
                            new PoolConnection(
                                database(pooled.key(), pooled), isXa, new AtomicReference<>())));
    if (connection.isEmpty()) {
      return new Enlisted.Unfit(
          "The transaction uses %s. Only a datasource with its configured user can decide about its messages."
              .formatted(name),
          isXa);
    }
    TableCheck.Result table = connection.get().database().check().result(!isXa);
    return table.obstacle() == null
        ? new Enlisted.OfApplication(new Deciding(server, transaction, connection.get(), table))
        : new Enlisted.Unfit(table.obstacle(), isXa);
  }

  private ApplicationDatabase database(Object key, Datasource datasource) {
    return databases.computeIfAbsent(key, same -> new ApplicationDatabase(datasource, shared));
  }
}
