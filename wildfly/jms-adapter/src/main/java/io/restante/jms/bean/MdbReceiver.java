package io.restante.jms.bean;

import io.restante.jms.connection.JmsMessageDecoder;
import io.restante.jms.connection.SourceReader;
import io.restante.jms.server.ServerState;
import io.restante.jms.spi.BeanState;
import io.restante.jms.spi.Delivery;
import io.restante.jms.spi.Place;
import io.restante.jms.spi.Refusal;
import io.restante.jms.spi.Registry;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.naming.NamingException;
import org.jboss.logging.Logger;

/**
 * Runs the receive loop of one active MDB. Its thread leases a message for each free slot, and
 * prefetches more for a fast MDB. The {@link DeliveryWorkers} deliver them. The leases are
 * committed before the delivery, so an attempt counts whatever happens later.
 */
public final class MdbReceiver implements Registry.Bean {

  private static final Logger LOG = Logger.getLogger("io.restante.jms.bean.Receiver");
  private static final int PAGE_SIZE = 100;

  /** After this time, an unbound JNDI name is looked up again. The engine may keep its wait. */
  private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(10);

  /** An activation waits so long for the source. So a subscriber misses no event that follows. */
  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(5);

  /** For so long, a missing JNDI name is no error, because the deployment may still bind it. */
  private static final Duration JNDI_BIND_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration LOOKUP_INTERVAL = Duration.ofMillis(100);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

  /** A receive that fails costs little, and the bean should continue soon after an outage. */
  private static final Duration MAX_OUTAGE_BACKOFF = Duration.ofSeconds(4);

  private final Activation activation;
  private final DeliveryWorkers workers;
  private final String application = DestinationLookup.application();
  private final String bean;
  private final DestinationLookup lookup;
  private final MdbInvoker invoker;
  private final DeliverySlots slots;
  private final LastError error;
  private final CountDownLatch firstAttempt = new CountDownLatch(1);
  private final long begun = System.nanoTime();
  private final Set<DeliveryTask> running = ConcurrentHashMap.newKeySet();
  private volatile ResolvedSource found;
  private volatile String lastCommit;

  /** Whether the source is the last part of a JNDI name. A later binding takes precedence. */
  private boolean isUnbound;

  /** When the wait for the last deliveries ends, by {@code nanoTime}. Null until the halt. */
  private volatile Long deadline;

  private record ResolvedSource(Place place, SourceReader reader, JmsMessageDecoder decoder) {}

  /** To be called on the thread of the activation. */
  public MdbReceiver(
      MessageEndpointFactory endpoints, Activation activation, DeliveryWorkers workers)
      throws ResourceException {
    this.activation = activation;
    this.workers = workers;
    InboxGuardCheck.require(endpoints.getEndpointClass());
    this.bean = endpoints.getEndpointClass().getName();
    this.slots = new DeliverySlots(activation.slots(), System::nanoTime);
    this.error = new LastError(bean + " of " + application);
    try {
      this.lookup = new DestinationLookup(activation);
      this.invoker = new MdbInvoker(endpoints, activation, lookup);
    } catch (NamingException | NoSuchMethodException failure) {
      throw new ResourceException("The bean " + bean + " cannot be activated.", failure);
    }
  }

  /** Starts the thread. The server's work manager has too few threads for one of each bean. */
  public void start() {
    for (String wish : activation.ignoredWishes()) {
      LOG.warnf("The message-driven bean %s of %s: %s", bean, application, wish);
    }
    Registry.add(this);
    Thread thread = new Thread(null, this::run, "Restante receiver of " + bean, 0, false);
    thread.setContextClassLoader(MdbReceiver.class.getClassLoader());
    thread.setDaemon(true);
    thread.start();
    try {
      var unused = firstAttempt.await(OPEN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Ends the wait for messages, and begins no further delivery. Only the first call counts.
   *
   * @param timeout the time from now for which {@link #awaitEnd} waits
   */
  public synchronized void halt(Duration timeout) {
    if (deadline == null) {
      deadline = System.nanoTime() + timeout.toNanos();
      slots.stop();
      workers.cancel(this);
      closeReader();
    }
  }

  /** Waits for the deliveries that run, after {@link #halt}. Returns false if one still runs. */
  public boolean awaitEnd() {
    try {
      if (!slots.awaitIdle(Duration.ofNanos(deadline - System.nanoTime()))) {
        LOG.warnf(
            "The message-driven bean %s of %s stops while it still has a message.",
            bean, application);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      Registry.remove(this);
    }
    return slots.inUse() == 0;
  }

  /** Interrupts the deliveries that run, because the server would wait for them without a limit. */
  public void interrupt() {
    running.forEach(call -> call.thread.interrupt());
  }

  @Override
  public BeanState state() {
    ResolvedSource present = found;
    LastError.Entry last = error.get();
    return new BeanState(
        application,
        bean,
        present == null ? null : present.place(),
        present == null ? null : present.reader().address(),
        activation.slots(),
        slots.inUse(),
        last.text(),
        last.time(),
        (int) running.stream().filter(call -> call.hasTimedOut).count(),
        lastCommit);
  }

  @Override
  public void wake() {
    slots.endPause();
  }

  private void run() {
    try {
      for (Optional<DeliverySlots.Demand> next = slots.awaitDemand();
          next.isPresent();
          next = slots.awaitDemand()) {
        step(next.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      closeReader();
    }
  }

  private void step(DeliverySlots.Demand demand) {
    try {
      if (found == null || isUnbound) {
        use(findSource());
      }
      if (found.reader().address() == null) {
        found.reader().open();
        firstAttempt.countDown();
      } else {
        found
            .reader()
            .receive(
                Math.min(demand.messages(), PAGE_SIZE), demand.timeout().orElse(RECEIVE_TIMEOUT))
            .forEach(delivery -> dispatch(delivery, demand));
      }
    } catch (Refusal refusal) {
      onRefusal(refusal);
    } catch (RuntimeException failure) {
      LOG.error("A receive for a message-driven bean has failed.", failure);
      onRefusal(
          new Refusal(
              "INTERNAL", "The receive has failed. The server's log has the cause.", false));
    }
  }

  private Place findSource() {
    try {
      Place place = lookup.find();
      isUnbound = false;
      return place;
    } catch (Refusal refusal) {
      if (!refusal.mayPass()
          || (!isUnbound
              && (System.nanoTime() - begun < JNDI_BIND_TIMEOUT.toNanos()
                  || ServerState.isStarting()))) {
        throw refusal;
      }
      Place place = lookup.byLastPart().orElseThrow(() -> refusal);
      if (!isUnbound) {
        LOG.infof(
            "The JNDI name %s is not bound, so the message-driven bean %s of %s reads %s.",
            activation.destination(), bean, application, place.name());
      }
      isUnbound = true;
      return place;
    }
  }

  private void use(Place place) {
    if (found == null || !found.place().equals(place)) {
      closeReader();
      found =
          new ResolvedSource(
              place, new SourceReader(activation.request(place)), new JmsMessageDecoder(place));
      activation.doubt().ifPresent(error::set);
    }
  }

  private void onRefusal(Refusal refusal) {
    if (found == null
        && refusal.mayPass()
        && System.nanoTime() - begun < JNDI_BIND_TIMEOUT.toNanos()) {
      slots.pause(LOOKUP_INTERVAL);
      return;
    }
    error.set(refusal.getMessage());
    slots.backOff(refusal.mayPass() ? MAX_OUTAGE_BACKOFF : MAX_BACKOFF);
    firstAttempt.countDown();
  }

  private void dispatch(Delivery delivery, DeliverySlots.Demand demand) {
    if (slots.take(delivery, demand)) {
      workers.submit(new DeliveryTask(delivery), found.reader().slots());
    }
  }

  private void closeReader() {
    ResolvedSource present = found;
    if (present != null) {
      present.reader().close();
    }
  }

  /** A delivery that has a slot. */
  private final class DeliveryTask implements DeliveryWorkers.Task {
    private final Delivery delivery;
    private volatile Thread thread;
    private volatile boolean hasTimedOut;

    private DeliveryTask(Delivery delivery) {
      this.delivery = delivery;
    }

    @Override
    public void run() {
      thread = Thread.currentThread();
      running.add(this);
      try {
        invoker
            .call(delivery, found.decoder(), this::timedOut)
            .ifPresentOrElse(this::failed, slots::succeeded);
        delivery.commitPath().ifPresent(path -> lastCommit = path);
      } finally {
        running.remove(this);
        // This has an effect only after an unexpected error.
        delivery.release();
        slots.next().map(DeliveryTask::new).ifPresent(workers::follow);
      }
    }

    @Override
    public void giveUp() {
      delivery.release();
      slots.backOff(MAX_BACKOFF);
      slots.next().map(DeliveryTask::new).ifPresent(DeliveryTask::giveUp);
    }

    @Override
    public Object owner() {
      return MdbReceiver.this;
    }

    private void timedOut() {
      hasTimedOut = true;
      error.set(
          "A transaction has timed out, and the bean still works on its message in the thread %s."
              .formatted(thread.getName()));
    }

    private void failed(Delivery.Failure failure) {
      error.set(failure.text());
      slots.failed();
      if (failure.isReleased()) {
        slots.backOff(MAX_BACKOFF);
      } else if (failure.isPostponed()) {
        slots.postponed(MAX_OUTAGE_BACKOFF);
      }
    }
  }
}
