package io.restante.body;

import io.restante.config.HeapShare;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;

/**
 * The memory of a node for messages and events above 1 MiB. Such a message is in memory up to ten
 * times while it is converted and encrypted. So only a few are on their way in each direction, and
 * the others wait. Smaller messages never wait for them (ADR 58).
 */
@ApplicationScoped
public class LargeMessages {
  /** The size of the largest message that is not large. */
  public static final int USUAL_BYTES = 1 << 20;

  /** The longest wait for memory. */
  public static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  private final Allowance incoming = newAllowance(HeapShare.LARGE_INCOMING);
  private final Allowance outgoing = newAllowance(HeapShare.LARGE_OUTGOING);

  public static boolean isLarge(long bytes) {
    return bytes > USUAL_BYTES;
  }

  /** Returns an allowance with the limits of one direction. */
  public static Allowance newAllowance(HeapShare share) {
    // A sender that waits may hold the first MiB of its message.
    return new Allowance(share.bytes(), (int) (HeapShare.HTTP.bytes() / USUAL_BYTES), LONGEST_WAIT);
  }

  /** Returns the memory for messages that arrive, until they are stored. */
  public Allowance incoming() {
    return incoming;
  }

  /** Returns the memory for messages that are received, until they have left the node. */
  public Allowance outgoing() {
    return outgoing;
  }
}
