package io.restante.test.harness;

import java.time.Duration;
import java.util.stream.LongStream;

/**
 * Scales a time limit of the product to this machine. The measured work uses no code of Restante,
 * so a slower product never gets a longer limit.
 */
public final class MachineSpeed {
  /** The time of the work on two idle cores of an AMD EPYC, where the limits hold as they are. */
  private static final Duration REFERENCE = Duration.ofMillis(200);

  private static final int CORES = 2;
  private static final int ROUNDS = 5;

  /** On a still slower machine, a limit would not tell a hang from slowness. */
  private static final double LARGEST_FACTOR = 4;

  private MachineSpeed() {}

  /** Measures the machine for about a second. Call it before the test begins its load. */
  public static Duration scale(Duration limit) {
    long median =
        LongStream.generate(MachineSpeed::measure).limit(ROUNDS).sorted().toArray()[ROUNDS / 2];
    double factor = Math.min(LARGEST_FACTOR, Math.max(1, (double) median / REFERENCE.toNanos()));
    Duration scaled = Duration.ofMillis(Math.round(limit.toMillis() * factor));
    System.out.printf(
        "The reference work took %d ms, so a limit of %d s is %d ms on this machine.%n",
        Duration.ofNanos(median).toMillis(), limit.toSeconds(), scaled.toMillis());
    return scaled;
  }

  private static long measure() {
    long begun = System.nanoTime();
    Together.call(CORES, thread -> work());
    return System.nanoTime() - begun;
  }

  /** Calls no method, because the speed of shared code depends on the tests that ran before. */
  private static int work() {
    int[] counts = new int[1 << 12];
    int next = 1;
    for (int i = 0; i < 100_000_000; i++) {
      next = next * 1_103_515_245 + 12_345;
      counts[next >>> 20] += counts[i & 4_095] ^ i;
    }
    return counts[0];
  }
}
