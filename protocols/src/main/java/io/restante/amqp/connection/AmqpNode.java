package io.restante.amqp.connection;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.access.service.AccessControl;
import io.restante.access.service.TokenAuthenticator;
import io.restante.amqp.AmqpConfig;
import io.restante.amqp.AmqpMetrics;
import io.restante.amqp.ConnectionMemory;
import io.restante.amqp.link.LinkServices;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.notification.ServerSuspension;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.node.ThisNode;
import io.restante.node.consumer.LocalConsumers;
import io.restante.platform.config.HeapShare;
import io.restante.platform.config.MemoryBudget;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.database.StartupGate;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.job.NamedThreads;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.time.ExpiryClock;
import io.restante.platform.time.ShutdownTimeout;
import io.restante.platform.time.Ticker;
import io.restante.protocol.resource.FeedFactory;
import io.restante.protocol.resource.ResourceAutoCreator;
import io.restante.protocol.resource.SendTargets;
import io.restante.protocol.resource.SubscriberRegistry;
import io.restante.protocol.resource.SubscriptionRemover;
import io.restante.protocol.resource.TemporaryResources;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** The AMQP connections of this node, and their threads. */
@ApplicationScoped
public class AmqpNode {
  private static final Logger LOG = Logger.getLogger(AmqpNode.class);
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);

  @Inject private SettingsReader settings;
  @Inject private LocalConsumers consumers;
  @Inject private StartupGate start;
  @Inject private ThisNode node;
  @Inject private TokenAuthenticator authenticator;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private TransactionRetry retry;
  @Inject private RequestRateLimiter rates;
  @Inject private SendTargets targets;
  @Inject private FeedFactory feeds;
  @Inject private SubscriberRegistry subscribers;
  @Inject private SubscriptionRemover subscriptionRemover;
  @Inject private TemporaryResources temporary;
  @Inject private ResourceAutoCreator missing;
  @Inject private LargeMessageMemory large;
  @Inject private ClientIds clientIds;
  @Inject private MeterFactory meters;
  @Inject private ExpiryClock clock;
  @Inject private Ticker ticker;
  @Resource private ManagedThreadFactory threadFactory;

  private final Map<String, AmqpConnection> connections = new ConcurrentHashMap<>();
  private ThreadPoolExecutor threads;
  private ScheduledThreadPoolExecutor timers;
  private ConnectionServices nodeServices;
  private volatile boolean suspended;
  private volatile boolean stopped;

  /**
   * The queue of the threads has at most one task for each connection. No thread starts before its
   * first task.
   */
  @PostConstruct
  void create() {
    consumers.register(
        LocalConsumers.Kind.LINK, () -> reports().join().stream().flatMap(AmqpNode::receiversOf));
    AmqpConfig config = AmqpConfig.read(settings);
    ConnectionMemory.NodeMemory memory = new ConnectionMemory.NodeMemory(config.memory());
    MemoryBudget transactions = HeapShare.waitingWrites().part(config.transactionMemory());
    AmqpMetrics metrics =
        new AmqpMetrics(meters, connections::size, () -> memory.used() + transactions.used());
    ThreadPoolExecutor.DiscardPolicy afterStop = new ThreadPoolExecutor.DiscardPolicy();
    threads =
        new ThreadPoolExecutor(
            config.threads(),
            config.threads(),
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            NamedThreads.of(threadFactory, "amqp"),
            afterStop);
    timers =
        new ScheduledThreadPoolExecutor(1, NamedThreads.of(threadFactory, "amqp-timer"), afterStop);
    nodeServices =
        new ConnectionServices(
            new LinkServices(
                config,
                targets,
                feeds,
                subscribers,
                subscriptionRemover,
                temporary,
                missing,
                large,
                rates,
                metrics,
                transactions,
                clock::read,
                ticker),
            authenticator,
            new ConnectionLimits(config),
            clientIds,
            memory,
            threads,
            timers,
            node.name(),
            node.version(),
            closed -> connections.remove(closed.id()));
    if (config.isOn()) {
      var unused = timers.scheduleWithFixedDelay(this::noticeSuspension, 1, 1, TimeUnit.SECONDS);
      unused = timers.scheduleWithFixedDelay(this::sweepClientIds, 10, 10, TimeUnit.SECONDS);
    }
  }

  public AmqpConfig config() {
    return nodeServices.shared().config();
  }

  /** Returns true if the node takes connections. */
  public boolean isServing() {
    return start.isComplete() && !suspended && !stopped;
  }

  /**
   * Returns the connection for a new socket, or nothing if the socket must be closed. Does not
   * wait.
   *
   * @param address the address of the client, as the rate limits count it
   * @param token the token of the WebSocket request
   */
  public Optional<AmqpConnection> accept(
      AmqpTransport transport, String address, Optional<String> token) {
    if (!isServing()) {
      return Optional.empty();
    }
    if (!rates.spend(RateLimit.ADDRESS, address) || !nodeServices.admission().enter(address)) {
      nodeServices.shared().metrics().refused(ErrorCode.RESOURCE_EXHAUSTED);
      return Optional.empty();
    }
    AmqpConnection connection = new AmqpConnection(nodeServices, transport, address);
    connections.put(connection.id(), connection);
    connection.start(token);
    return Optional.of(connection);
  }

  /**
   * Returns the open connections, the oldest first. Leaves out one that is busy for two seconds.
   */
  public CompletionStage<List<ConnectionReport>> list(Caller caller) {
    access.requireAdministrator(caller, "amqp.list");
    return reports();
  }

  private static Stream<LocalConsumers.AttachedConsumer> receiversOf(ConnectionReport connection) {
    return connection.links().stream()
        .filter(link -> link.role().equals("RECEIVER"))
        .map(
            link ->
                new LocalConsumers.AttachedConsumer(link.address(), connection.container(), null));
  }

  private CompletableFuture<List<ConnectionReport>> reports() {
    List<CompletableFuture<Optional<ConnectionReport>>> reports =
        connections.values().stream()
            .map(
                connection ->
                    connection
                        .report()
                        .completeOnTimeout(
                            Optional.empty(), REPORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
            .toList();
    return CompletableFuture.allOf(reports.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all ->
                reports.stream()
                    .flatMap(report -> report.join().stream())
                    .sorted(Comparator.comparing(ConnectionReport::openedAt))
                    .toList());
  }

  /** Closes a connection of this node. The stage completes when its messages are released. */
  public CompletionStage<Void> close(Caller caller, String id) {
    access.requireAdministrator(caller, "amqp.close");
    AmqpConnection connection = connections.get(id);
    if (connection == null) {
      throw new NotFoundException();
    }
    retry.run(
        () ->
            audit.recordAlone(
                AuditEntry.of(caller.principalId(), "amqp.close").on("amqp/connections/" + id)));
    return connection
        .force("An administrator has closed the connection.", false)
        .minimalCompletionStage();
  }

  /** Closes all connections, and ends the threads. To be called while the commands still run. */
  public void stop() {
    stopped = true;
    try {
      closeAll("The node stops.")
          .get(ShutdownTimeout.AMQP.fromNow().millis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException late) {
      LOG.warn("Some AMQP connections did not end in time. Their leases will expire.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    timers.shutdownNow();
    threads.shutdown();
    connections.values().forEach(AmqpConnection::abort);
  }

  /** The thread of the timers must not wait for the database. */
  private void sweepClientIds() {
    if (start.isComplete()) {
      threads.execute(clientIds::sweep);
    }
  }

  private CompletableFuture<Void> closeAll(String reason) {
    return CompletableFuture.allOf(
        connections.values().stream()
            .map(connection -> connection.force(reason, true))
            .toArray(CompletableFuture<?>[]::new));
  }

  private void noticeSuspension() {
    if (connections.isEmpty() && !suspended) {
      return;
    }
    suspended = ServerSuspension.hasBegun();
    if (suspended) {
      var unused = closeAll("The node is suspended.");
    }
  }
}
