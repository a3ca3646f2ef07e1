package io.restante.monitoring.sample;

import java.time.Instant;

/** The ids that a round samples: those above {@code after}, up to {@code last}. */
record IdRange(long after, long last) {
  static final IdRange ALL = new IdRange(0, Long.MAX_VALUE);

  /** Returns one of some equal parts. The minute chooses it, so any node can run the next round. */
  IdRange part(long parts, Instant minute) {
    long width = (last - after) / parts + 1;
    long start = after + width * Math.floorMod(minute.getEpochSecond() / 60, parts);
    return new IdRange(start, start + width);
  }
}
