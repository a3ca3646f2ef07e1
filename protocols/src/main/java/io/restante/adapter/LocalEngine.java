package io.restante.adapter;

import io.restante.access.Caller;
import io.restante.access.service.TemporaryNames;
import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.TemporaryResource;
import io.restante.engine.selector.PublisherIdentity;
import io.restante.engine.selector.Selector;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.jms.spi.BeanState;
import io.restante.jms.spi.Engine;
import io.restante.jms.spi.OwnResource;
import io.restante.jms.spi.Place;
import io.restante.jms.spi.Refusal;
import io.restante.jms.spi.Registry;
import io.restante.jms.spi.Source;
import io.restante.jms.spi.SourceRequest;
import io.restante.platform.database.FailureLog;
import io.restante.protocol.lease.LeaseOwner;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.FeedRequest;
import io.restante.protocol.resource.MessageFeed;
import io.restante.protocol.resource.SourceName;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.administration.NamedSubscription;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Implements the SPI through which the resource adapter sends and receives. Its methods run on the
 * threads of applications.
 */
final class LocalEngine implements Engine, AdapterNode.RunningEngine {

  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.amqp.adapter.LocalEngine");

  /** How often the engine looks for messages that were sent to Artemis by mistake. */
  private static final Duration ARTEMIS_CHECK_INTERVAL = Duration.ofSeconds(10);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  /** The slots of all beans together, until the size of the pool is known. */
  private static final int INITIAL_SLOTS = 8;

  private final EngineServices services;
  private final EngineThreads threads;
  private final ArtemisCheck artemis;

  /** The size of the pool of {@code RestanteDS}, or 0 until the server shows it. */
  private volatile int connections;

  private LocalEngine(EngineServices services, ThreadFactory factory, ArtemisCheck artemis) {
    this.services = services;
    this.threads = new EngineThreads(factory);
    this.artemis = artemis;
  }

  static AdapterNode.RunningEngine start(
      EngineServices services, ThreadFactory factory, ArtemisCheck artemis) {
    LocalEngine engine = new LocalEngine(services, factory, artemis);
    artemis.start(LocalEngine::hasBean, task -> engine.threads.runLater(Duration.ZERO, task));
    engine.repeat(TemporaryResource.RENEWAL_INTERVAL, engine::extendTemporary);
    engine.repeat(ARTEMIS_CHECK_INTERVAL, () -> artemis.check(queuesOfBeans()));
    engine.repeat(RETRY_INTERVAL, engine::endEarlierLeases);
    Registry.register(engine);
    return engine;
  }

  /** The deliveries that run can still send during the stop. */
  @Override
  public void stop() {
    artemis.stop();
    threads.stop();
    services.transaction().stop();
    Registry.withdraw(this);
  }

  @Override
  public void send(
      String user, Place target, byte[] message, String clientId, String connectionId) {
    PublisherIdentity publisher = new PublisherIdentity(clientId, connectionId);
    if (!LargeMessageMemory.isLarge(message.length)) {
      sendNow(user, target, message, publisher);
      return;
    }
    ByteSemaphore.Share memory =
        AdapterErrors.translated(() -> services.largeSends().await(message.length));
    try {
      sendNow(user, target, message, publisher);
    } finally {
      memory.release();
    }
  }

  private void sendNow(String user, Place target, byte[] message, PublisherIdentity publisher) {
    CallersTransaction.State state = services.transaction().state();
    TransactedOperation command =
        call(
            user,
            caller -> {
              Supplier<TransactedOperation> factory =
                  () ->
                      services
                          .sends()
                          .prepare(
                              caller,
                              new ProducerService.Send(
                                  addressOf(target),
                                  target.kind().isTemporary(),
                                  message,
                                  publisher,
                                  state == CallersTransaction.State.ACTIVE));
              TransactedOperation prepared = factory.get();
              if (state == CallersTransaction.State.NONE) {
                services.transaction().awaitEarlierCommits(prepared);
                services.sends().store(prepared, factory);
              }
              return prepared;
            });
    // An application that has asked for a rollback expects no error, and no message.
    if (state != CallersTransaction.State.NONE
        && state != CallersTransaction.State.MARKED
        && !AdapterErrors.translated(
            () -> services.transaction().send(command, ProducerService.amountOf(message)))) {
      throw AdapterErrors.rolledBack();
    }
  }

  @Override
  public Source open(SourceRequest request) {
    return call(request.user(), caller -> open(caller, request));
  }

  @Override
  public void requireSelector(String selector) {
    var unused = AdapterErrors.translated(() -> Selector.parseForJms(selector));
  }

  @Override
  public String withoutLocal(String selector, boolean isDurable, String id) {
    return AdapterErrors.translated(
        () ->
            PublisherIdentity.skipping(Selector.parseForJms(selector).orElse(null), isDurable, id)
                .text());
  }

  @Override
  public void requireUser(String user) {
    run(user, caller -> {});
  }

  @Override
  public void unsubscribe(String user, String clientId, String name) {
    run(user, caller -> services.sources().unsubscribe(caller, clientId, name));
  }

  @Override
  public OwnResource createTemporary(String user, boolean isTopic) {
    Address created = call(user, caller -> services.sources().createTemporary(caller, isTopic));
    return new OwnResource(AmqpAddresses.of(created), null);
  }

  @Override
  public void deleteTemporary(String user, OwnResource resource) {
    try {
      run(user, caller -> services.temporary().end(caller, held(resource)));
    } catch (Refusal refusal) {
      LOG.debugf(
          "%s is deleted when its time is over. %s", resource.address(), refusal.getMessage());
    }
  }

  /** Half of the connections stay for REST, and for receives and renewals. */
  @Override
  public int slots() {
    if (connections == 0) {
      connections = WildFlyModel.connections();
    }
    return connections == 0 ? INITIAL_SLOTS : Math.max(1, connections / 2);
  }

  @Override
  public List<BeanReport> beans() {
    return Registry.beans().stream()
        .map(
            bean ->
                new BeanReport(
                    bean.application(),
                    bean.bean(),
                    bean.source(),
                    bean.slots(),
                    bean.slotsInUse(),
                    bean.lastError(),
                    bean.lastErrorAt(),
                    bean.stuckDeliveries(),
                    bean.lastCommit()))
        .sorted(Comparator.comparing(BeanReport::application).thenComparing(BeanReport::bean))
        .toList();
  }

  private ConsumerSource open(Caller caller, SourceRequest request) {
    ConsumerSource.OpenedFeed opening = opening(caller, request);
    try {
      // A temporary source and its leases end with their consumer.
      boolean outlivesNode =
          opening.feed().lease().isPresent()
              && !TemporaryResources.hasTemporaryName(opening.feed().address());
      String holder =
          outlivesNode && !opening.isOwnGroup()
              ? services.holders().holder(caller, opening.feed().address())
              : null;
      return new ConsumerSource(services, threads, opening, holder);
    } catch (RuntimeException refused) {
      opening.onClose().run();
      throw refused;
    }
  }

  /** Each consumer does this too. But the bean that had the leases may not be deployed again. */
  private void endEarlierLeases() {
    try {
      services.applications().requireStart();
      services.holders().endEarlierLeases();
    } catch (RestanteException refusal) {
      LOG.debugf("The leases of the last run are not ended yet. %s", refusal.getMessage());
    }
  }

  private ConsumerSource.OpenedFeed opening(Caller caller, SourceRequest request) {
    ConsumerService sources = services.sources();
    boolean isTemporary = request.place().kind().isTemporary();
    SourceName name = SourceName.of(request.place().name());
    if (request.place().kind() == Place.Kind.QUEUE && !request.browses()) {
      artemis.requireNoSelector(name.address());
    }
    FeedRequest wanted =
        new FeedRequest(
            addressOf(request.place()),
            Selector.parseForJms(request.selector()).orElse(null),
            request.browses(),
            false,
            name.complete());
    if (!(wanted.source() instanceof TopicAddress topic) || request.browses()) {
      return new ConsumerSource.OpenedFeed(
          request.user(), caller, sources.open(caller, wanted, isTemporary), false, () -> {});
    }
    sources.ensure(caller, topic, isTemporary);
    SourceRequest.Named named = request.subscription();
    if (named == null) {
      GroupAddress own = new GroupAddress(topic, TemporaryNames.PREFIX + request.consumerId());
      MessageFeed feed = sources.join(caller, wanted, own, request.consumerId());
      return new ConsumerSource.OpenedFeed(request.user(), caller, feed, true, () -> {});
    }
    return opening(
        caller,
        request,
        wanted,
        new NamedSubscription(
            topic, named.clientId(), named.name(), wanted.selectorText(), named.isDurable()));
  }

  private ConsumerSource.OpenedFeed opening(
      Caller caller, SourceRequest request, FeedRequest wanted, NamedSubscription subscription) {
    ConsumerService sources = services.sources();
    Object consumer = new Object();
    sources.enter(consumer, subscription, request.subscription().isShared());
    Runnable leave = sources.leaving(consumer);
    try {
      MessageFeed feed =
          subscription.isDurable()
              ? sources.subscribe(consumer, caller, wanted, subscription, request.isNew())
              : sources.join(caller, wanted, subscription.temporaryGroup(), request.consumerId());
      return new ConsumerSource.OpenedFeed(
          request.user(), caller, feed, !subscription.isDurable(), leave);
    } catch (RuntimeException refused) {
      leave.run();
      throw refused;
    }
  }

  private void run(String user, Consumer<Caller> work) {
    call(
        user,
        caller -> {
          work.accept(caller);
          return null;
        });
  }

  private static TemporaryResources.Handle held(OwnResource resource) {
    return new TemporaryResources.Handle(
        AmqpAddresses.parse(resource.address(), false), resource.consumerId());
  }

  private <T> T call(String user, Function<Caller, T> work) {
    return AdapterErrors.translated(() -> services.applications().call(user, work));
  }

  /** A producer may use the destination of a consumer, whose name can end with its wish. */
  private static Address addressOf(Place place) {
    return DestinationResources.addressOf(
        SourceName.of(place.name()).address(), place.kind().isTopic());
  }

  /** The first run is soon, because the engine before may have stopped just before its next one. */
  private void repeat(Duration interval, Runnable task) {
    repeat(LeaseOwner.RETRY_DELAY, interval, task);
  }

  private void repeat(Duration delay, Duration interval, Runnable task) {
    threads.runLater(
        delay,
        () -> {
          try {
            task.run();
          } catch (RuntimeException failure) {
            FailureLog.failed("A periodic task of the resource adapter", failure);
          } finally {
            repeat(interval, interval, task);
          }
        });
  }

  private void extendTemporary() {
    Registry.temporaryResources().forEach(resource -> services.temporary().extend(held(resource)));
  }

  /** A bean knows its destination before it has opened its source. */
  private static boolean hasBean(Address resource) {
    return Registry.beans().stream()
        .map(BeanState::place)
        .filter(Objects::nonNull)
        .map(place -> RequestDecision.from(() -> addressOf(place)).result())
        .map(source -> source instanceof GroupAddress group ? group.topic() : source)
        .anyMatch(resource::equals);
  }

  private static Set<String> queuesOfBeans() {
    return Registry.beans().stream()
        .map(BeanState::place)
        .filter(place -> place != null && place.kind() == Place.Kind.QUEUE)
        .map(place -> SourceName.of(place.name()).address())
        .collect(Collectors.toSet());
  }
}
