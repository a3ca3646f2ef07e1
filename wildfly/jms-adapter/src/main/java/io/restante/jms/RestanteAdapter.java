package io.restante.jms;

import io.restante.jms.bean.Activation;
import io.restante.jms.bean.DeliveryWorkers;
import io.restante.jms.bean.MdbReceiver;
import io.restante.jms.connection.SharedConnection;
import io.restante.jms.server.RecognizedClass;
import io.restante.jms.server.ServerState;
import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;
import org.jboss.logging.Logger;

/** The resource adapter. It has one {@link MdbReceiver} for each active message-driven bean. */
public final class RestanteAdapter implements ResourceAdapter {
  private static final Logger LOG = Logger.getLogger(RestanteAdapter.class);

  /** How long a deactivation waits for the deliveries that run. */
  private static final Duration DEACTIVATION_TIMEOUT = Duration.ofSeconds(60);

  /** The same wait if the server drains afterwards, which also waits for the deliveries. */
  private static final Duration PRE_DRAIN_TIMEOUT = Duration.ofSeconds(10);

  private static final String DRAIN_SECONDS = "org.wildfly.sigterm.suspend.timeout";

  private final Map<ActivationSpec, MdbReceiver> receivers = new ConcurrentHashMap<>();

  /** The deactivated beans whose deliveries have outlasted the wait. Their threads keep them. */
  private final Set<MdbReceiver> late =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private volatile Runnable endOfListening = () -> {};
  private volatile DeliveryWorkers workers;

  @Override
  public void start(BootstrapContext server) {
    var unused = SharedConnection.get();
    // The JDK has one thread for all such timeouts. It keeps the classes of the code that starts
    // it,
    // so that must not be the EAR.
    new CompletableFuture<Void>().orTimeout(1, TimeUnit.SECONDS).complete(null);
    workers = new DeliveryWorkers(server.getWorkManager());
    RecognizedClass.warnings().forEach(LOG::warn);
    ServerState.adapterStarts();
    endOfListening = ServerState.onStop(() -> late.forEach(MdbReceiver::interrupt));
  }

  @Override
  public void stop() {
    endOfListening.run();
    receivers.values().forEach(receiver -> receiver.halt(DEACTIVATION_TIMEOUT));
    receivers.keySet().forEach(this::deactivate);
  }

  @Override
  public void endpointActivation(MessageEndpointFactory endpoints, ActivationSpec spec)
      throws ResourceException {
    if (!(spec instanceof Activation activation)) {
      throw new NotSupportedException("The activation is not one of Restante.");
    }
    if (activation.refusal().isPresent()) {
      LOG.warnf("A refused message-driven bean stays inactive. %s", activation.refusal().get());
      return;
    }
    // A bean has one receiver, also if the server activates it twice.
    deactivate(spec);
    MdbReceiver receiver = new MdbReceiver(endpoints, activation, workers);
    receivers.put(spec, receiver);
    receiver.start();
  }

  @Override
  public void endpointDeactivation(MessageEndpointFactory endpoints, ActivationSpec spec) {
    deactivate(spec);
  }

  /** No transaction of the adapter needs a recovery. */
  @Override
  public XAResource[] getXAResources(ActivationSpec[] specs) {
    return new XAResource[0];
  }

  /** The specification demands that an adapter declares this method. */
  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(this);
  }

  /**
   * WildFly deactivates its beans one after another. So the first deactivation of a suspension or a
   * stop halts all of them, and they share one deadline.
   */
  private void deactivate(ActivationSpec spec) {
    MdbReceiver receiver = receivers.remove(spec);
    if (receiver == null) {
      return;
    }
    if (ServerState.isLeaving()) {
      Duration timeout =
          Integer.getInteger(DRAIN_SECONDS, 0) > 0 ? PRE_DRAIN_TIMEOUT : DEACTIVATION_TIMEOUT;
      receiver.halt(timeout);
      receivers.values().forEach(other -> other.halt(timeout));
    }
    receiver.halt(DEACTIVATION_TIMEOUT);
    if (!receiver.awaitEnd()) {
      late.add(receiver);
    }
  }
}
