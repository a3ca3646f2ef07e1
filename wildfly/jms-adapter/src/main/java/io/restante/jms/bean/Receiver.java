package io.restante.jms.bean;

import io.restante.jms.connection.Decoder;
import io.restante.jms.connection.Reader;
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
 * One active message-driven bean. Its thread leases as many messages as the bean has free slots,
 * and a reserve for a fast one, and gives them to the {@link Workers}. The leases are committed
 * before the delivery, so an attempt counts whatever happens later.
 */
public final class Receiver implements Registry.Bean {

  private static final Logger LOG = Logger.getLogger("io.restante.jms.bean.Receiver");
  private static final int PAGE = 100;

  /** After this time, a new receive checks the grant again. */
  private static final Duration WAIT = Duration.ofSeconds(10);

  /** An activation waits so long for the source. So a subscriber misses no event that follows. */
  private static final Duration OPENING = Duration.ofSeconds(5);

  /** For so long, a missing JNDI name is no error, because the deployment may still bind it. */
  private static final Duration BINDING = Duration.ofSeconds(3);

  private static final Duration NEXT_LOOKUP = Duration.ofMillis(100);
  private static final Duration LONGEST_BACK_OFF = Duration.ofSeconds(30);

  /** A receive that fails costs little, and the bean should continue soon after an outage. */
  private static final Duration BACK_OFF_IN_AN_OUTAGE = Duration.ofSeconds(4);

  private final Activation activation;
  private final Workers workers;
  private final String application = Lookup.application();
  private final String bean;
  private final Lookup lookup;
  private final Endpoint endpoint;
  private final Slots slots;
  private final LastError error;
  private final CountDownLatch firstAttempt = new CountDownLatch(1);
  private final long begun = System.nanoTime();
  private final Set<Call> running = ConcurrentHashMap.newKeySet();
  private volatile Found found;
  private volatile String lastCommit;

  /** Whether the source is the last part of a JNDI name. A later binding takes precedence. */
  private boolean isUnbound;

  /** When the wait for the last deliveries ends, by {@code nanoTime}. Null until the halt. */
  private volatile Long deadline;

  private record Found(Place place, Reader reader, Decoder decoder) {}

  /** To be called on the thread of the activation. */
  public Receiver(MessageEndpointFactory endpoints, Activation activation, Workers workers)
      throws ResourceException {
    this.activation = activation;
    this.workers = workers;
    this.bean = endpoints.getEndpointClass().getName();
    this.slots = new Slots(activation.slots(), System::nanoTime);
    this.error = new LastError(bean + " of " + application);
    try {
      this.lookup = new Lookup(activation);
      this.endpoint = new Endpoint(endpoints, activation, lookup);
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
    thread.setContextClassLoader(Receiver.class.getClassLoader());
    thread.setDaemon(true);
    thread.start();
    try {
      var unused = firstAttempt.await(OPENING.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Ends the wait for messages, and begins no further delivery. Only the first call counts.
   *
   * @param patience the time from now for which {@link #awaitEnd} waits
   */
  public synchronized void halt(Duration patience) {
    if (deadline == null) {
      deadline = System.nanoTime() + patience.toNanos();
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
    Found present = found;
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
      for (Optional<Slots.Demand> next = slots.awaitDemand();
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

  private void step(Slots.Demand demand) {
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
            .receive(Math.min(demand.messages(), PAGE), demand.patience().orElse(WAIT))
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
              && (System.nanoTime() - begun < BINDING.toNanos() || ServerState.isStarting()))) {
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
      found = new Found(place, new Reader(activation.request(place)), new Decoder(place));
      activation.doubtAbout(place).ifPresent(error::set);
    }
  }

  private void onRefusal(Refusal refusal) {
    if (found == null && refusal.mayPass() && System.nanoTime() - begun < BINDING.toNanos()) {
      slots.pause(NEXT_LOOKUP);
      return;
    }
    error.set(refusal.getMessage());
    slots.backOff(refusal.mayPass() ? BACK_OFF_IN_AN_OUTAGE : LONGEST_BACK_OFF);
    firstAttempt.countDown();
  }

  private void dispatch(Delivery delivery, Slots.Demand demand) {
    if (slots.take(delivery, demand)) {
      workers.submit(new Call(delivery), found.reader().slots());
    }
  }

  private void closeReader() {
    Found present = found;
    if (present != null) {
      present.reader().close();
    }
  }

  /** A delivery that has a slot. */
  private final class Call implements Workers.Task {
    private final Delivery delivery;
    private volatile Thread thread;
    private volatile boolean hasTimedOut;

    private Call(Delivery delivery) {
      this.delivery = delivery;
    }

    @Override
    public void run() {
      thread = Thread.currentThread();
      running.add(this);
      try {
        endpoint
            .call(delivery, found.decoder(), this::timedOut)
            .ifPresentOrElse(this::failed, slots::succeeded);
        delivery.commitPath().ifPresent(path -> lastCommit = path);
      } finally {
        running.remove(this);
        // This has an effect only after an unexpected error.
        delivery.release();
        slots.next().map(Call::new).ifPresent(workers::follow);
      }
    }

    @Override
    public void giveUp() {
      delivery.release();
      slots.backOff(LONGEST_BACK_OFF);
      slots.next().map(Call::new).ifPresent(Call::giveUp);
    }

    @Override
    public Object owner() {
      return Receiver.this;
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
        slots.backOff(LONGEST_BACK_OFF);
      } else if (failure.isPostponed()) {
        slots.postponed(BACK_OFF_IN_AN_OUTAGE);
      }
    }
  }
}
