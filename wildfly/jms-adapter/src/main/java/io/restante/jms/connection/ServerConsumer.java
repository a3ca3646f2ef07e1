package io.restante.jms.connection;

import io.restante.jms.spi.Delivery;
import io.restante.jms.spi.Refusal;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsConsumerInfo;

/**
 * Fetches and settles the messages for a {@code MessageConsumer} of Qpid JMS. It leases one message
 * for each receive.
 */
final class ServerConsumer {

  /** After this time, a receive checks its transaction again. The engine may keep its wait. */
  private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(10);

  /** How often a receive checks whether its stopped connection was started. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final JmsConsumerInfo info;
  private final SourceReader reader;
  private final JmsMessageDecoder decoder;
  private final BooleanSupplier isStarted;

  /** The message that Qpid JMS has, until the receive returns it. */
  private final AtomicReference<Delivery> pending = new AtomicReference<>();

  ServerConsumer(JmsConsumerInfo info, SourceReader reader, BooleanSupplier isStarted) {
    this.isStarted = isStarted;
    this.info = info;
    this.reader = reader;
    this.decoder = new JmsMessageDecoder(info.getDestination());
  }

  JmsDestination destination() {
    return info.getDestination();
  }

  /**
   * Gives the next message to Qpid JMS, unless the time ends or the consumer is closed.
   *
   * @param millis 0 for no wait, and -1 for no limit
   */
  void pull(long millis) throws JMSException {
    long limit = millis < 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis);
    long begun = System.nanoTime();
    long left = limit;
    do {
      if (isStarted.getAsBoolean()) {
        List<Delivery> page =
            reader.receive(1, Duration.ofNanos(Math.min(left, RECEIVE_TIMEOUT.toNanos())));
        if (!page.isEmpty() && isStarted.getAsBoolean()) {
          dispatch(page.get(0));
          return;
        }
        page.forEach(Delivery::release);
      } else if (Thread.currentThread().isInterrupted()) {
        throw new JMSException("The receive was interrupted.", Refusal.UNAVAILABLE);
      } else {
        LockSupport.parkNanos(Math.min(left, POLL_INTERVAL.toNanos()));
      }
      left = limit - (System.nanoTime() - begun);
    } while (left > 0 && !reader.isClosed());
  }

  /** Acknowledges or releases the message of the last pull. */
  void settle(boolean isReceived) throws JMSException {
    Delivery delivery = pending.getAndSet(null);
    if (delivery == null) {
      throw JmsExceptions.illegal("The consumer was closed during the receive.");
    }
    if (isReceived) {
      delivery.acknowledge();
    } else {
      delivery.release();
    }
  }

  /** Closes the consumer of Qpid JMS, which calls {@link #end}. */
  void close() throws JMSException {
    ((MessageConsumer) info.getDispatcher()).close();
  }

  void end() {
    reader.close();
    releasePending();
  }

  private void dispatch(Delivery delivery) throws JMSException {
    JmsInboundMessageDispatch envelope = new JmsInboundMessageDispatch(0);
    try {
      envelope.setMessage(decoder.decode(delivery.message()));
    } catch (JMSException malformed) {
      var unused = delivery.finish(malformed, null);
      throw malformed;
    }
    envelope.setConsumerId(info.getId());
    pending.set(delivery);
    if (reader.isClosed()) {
      releasePending();
    } else {
      info.getDispatcher().onInboundMessage(envelope);
    }
  }

  private void releasePending() {
    Delivery delivery = pending.getAndSet(null);
    if (delivery != null) {
      delivery.release();
    }
  }
}
