package io.restante.adapter;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.node.LeaseHolders;
import io.restante.node.consumer.LocalConsumers;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.time.Ticker;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.DeadLetterDefaults;
import io.restante.protocol.resource.FeedFactory;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.transaction.lastresource.CommitFindings;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * Starts and stops the {@link LocalEngine} if the server has the module of the resource adapter,
 * and lists the active MDBs.
 */
@ApplicationScoped
public class AdapterNode {

  /** After this time, the error of a bean that has its source needs no more attention. */
  private static final Duration RECENT_ERROR_AGE = Duration.ofMinutes(5);

  @Inject private LocalConsumers consumers;
  @Inject private DeadLetterDefaults defaults;
  @Inject private Clock clock;
  @Inject private AccessControl access;
  @Inject private ApplicationAccess applications;
  @Inject private ProducerService sends;
  @Inject private ConsumerService sources;
  @Inject private CallersTransaction transaction;
  @Inject private TemporaryResources temporary;
  @Inject private LeaseHolders holders;
  @Inject private LargeMessageMemory large;
  @Inject private FeedFactory feeds;
  @Inject private Ticker ticker;
  @Inject private DeliveryTraces traces;
  @Inject private CommitFindings findings;
  @Inject private ArtemisCheck artemis;
  @Resource private ManagedThreadFactory threads;

  private volatile RunningEngine running;

  /** An engine, without the types of the module. */
  interface RunningEngine {
    List<BeanReport> beans();

    void stop();
  }

  void start() {
    findings.prepare();
    defaults.prepare();
    if (hasModule()) {
      // The threads of applications call these two beans directly, and must not create them.
      applications.prepare();
      transaction.prepare();
      running =
          LocalEngine.start(
              new EngineServices(
                  applications,
                  sends,
                  sources,
                  transaction,
                  temporary,
                  holders,
                  large.incoming(),
                  feeds::idleWait,
                  ticker,
                  traces),
              threads,
              artemis);
      consumers.register(
          LocalConsumers.Kind.BEAN, () -> running.beans().stream().map(this::attached));
    }
  }

  void stop() {
    if (running != null) {
      running.stop();
    }
  }

  public boolean isInstalled() {
    return running != null;
  }

  /** Returns the active beans, by application and name. */
  public List<BeanReport> beans(Caller caller) {
    access.requireAdministrator(caller, "bean.list");
    return running == null ? List.of() : running.beans().stream().map(this::explained).toList();
  }

  /** A pause or a restore is no error of a bean, and its refusal would outlast the resume. */
  private LocalConsumers.AttachedConsumer attached(BeanReport bean) {
    boolean isCurrent =
        bean.lastError() != null
            && !DispatchGate.isRefusalIn(bean.lastError())
            && (bean.source() == null
                || bean.stuckDeliveries() > 0
                || bean.lastErrorAt().plus(RECENT_ERROR_AGE).isAfter(clock.instant()));
    return new LocalConsumers.AttachedConsumer(
        bean.source(),
        bean.bean() + " of " + bean.application(),
        isCurrent ? bean.lastError() : null);
  }

  /** A bean on a queue for dead letters would look healthy although nothing is moved there. */
  private BeanReport explained(BeanReport bean) {
    return bean.lastError() != null || bean.source() == null
        ? bean
        : defaults
            .whyUnfed(AmqpAddresses.parse(bean.source(), false))
            .map(why -> bean.withError(why, clock.instant()))
            .orElse(bean);
  }

  @Produces
  @Singleton
  static DeliveryTraces tracesOfServer(BeanManager beans) {
    return AdapterNode.class.getResource("/io/opentelemetry/api/OpenTelemetry.class") == null
        ? DeliveryTraces.NONE
        : OpenTelemetryTraces.of(beans);
  }

  private static boolean hasModule() {
    return AdapterNode.class.getResource("/io/restante/jms/spi/Registry.class") != null;
  }
}
