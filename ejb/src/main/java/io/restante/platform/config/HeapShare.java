package io.restante.platform.config;

/**
 * The parts of the heap that callers can fill. With a heap of 1 GiB, they have less than three
 * quarters together. The rest is for WildFly, for applications, and for the copies of a message
 * while it is converted. {@code docs/operations/sizing.md} has the same table.
 */
public enum HeapShare {
  /** The writes that wait in all pipelines, or in open transactions of applications and AMQP. */
  WAITING_WRITES(4, 96, Integer.MAX_VALUE),
  /** HTTP requests that are arriving, and responses that are being read. */
  HTTP(8, 0, Integer.MAX_VALUE),
  /** Messages above 1 MiB, until they are stored: two of the largest in 1 GiB. */
  LARGE_INCOMING(32, 0, Integer.MAX_VALUE),
  /** Messages above 1 MiB, until they have left the node. */
  LARGE_OUTGOING(32, 0, Integer.MAX_VALUE),
  /** The bodies that pages read at the same time. The largest page must fit. */
  PAGES(32, 16, Integer.MAX_VALUE),
  /** What the node remembers of queues and groups. */
  REMEMBERED(20, 0, Integer.MAX_VALUE),
  /** The bodies of the batches of forwards. */
  FORWARDS(16, 64, 64),
  /** The messages of AMQP connections, unless {@code restante.amqp.memory-bytes} is set. */
  AMQP(16, 64, 64),
  /** The calls of pushes, which a setting limits by their number. */
  PUSHES(16, 64, 64),
  /** The events that the streams of topics share. */
  STREAMS(64, 16, 16),
  /** The searches of selectors whose clients send no cursor. */
  SELECTIONS(256, 4, 4);

  private static final long MIB = 1L << 20;
  private static final MemoryBudget WAITING = new MemoryBudget(WAITING_WRITES.bytes());

  private final int divisor;
  private final long least;
  private final long most;

  /** The share is the heap divided by {@code divisor}, within two limits in MiB. */
  HeapShare(int divisor, long leastMib, long mostMib) {
    this.divisor = divisor;
    this.least = leastMib * MIB;
    this.most = mostMib * MIB;
  }

  /** Returns the budget of {@link #WAITING_WRITES}. Each of its users also has its own limit. */
  public static MemoryBudget waitingWrites() {
    return WAITING;
  }

  /** Returns the bytes of this share on this node. */
  public long bytes() {
    return bytesOf(Runtime.getRuntime().maxMemory());
  }

  long bytesOf(long heap) {
    return Math.min(Math.max(heap / divisor, least), most);
  }
}
