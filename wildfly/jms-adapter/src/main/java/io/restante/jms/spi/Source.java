package io.restante.jms.spi;

import java.time.Duration;
import java.util.List;

/** The queue or group of one consumer. The engine renews the leases of its deliveries. */
public interface Source {

  /** Returns the full address of the queue or group. */
  String address();

  /** Returns true if the source is a temporary group, which the consumer must keep and end. */
  boolean isOwnGroup();

  /**
   * Leases messages, outside the thread's transaction. The list may be empty before the wait is
   * over.
   *
   * @throws Refusal also if the thread's transaction can only roll back
   */
  List<Delivery> receive(int messages, Duration wait);

  /** Ends a wait, and all later ones. The deliveries stay valid. Any thread may call this. */
  void close();
}
