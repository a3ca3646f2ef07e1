package io.restante.test.harness;

import java.util.List;
import java.util.stream.IntStream;

/** The sizes of tests that have a long form, which {@code ./mvnw -Psoak verify} runs. */
public final class Soak {

  /** True if the long forms run. */
  public static final boolean ON = Boolean.getBoolean("restante.test.soak");

  /** The share of their kills, faults and minutes that the long forms keep. */
  private static final int PERCENT = Integer.getInteger("restante.test.soak.percent", 100);

  private Soak() {}

  /** Returns the second size with {@code -Psoak}, and otherwise the first one. */
  public static int size(int usual, int soak) {
    return ON ? soak : usual;
  }

  /**
   * Like {@link #size}, for a number of kills, faults or minutes. A shortened run has fewer of
   * them, but not fewer than the usual form.
   */
  public static int repeats(int usual, int soak) {
    return ON ? Math.max(usual, (soak * PERCENT + 99) / 100) : usual;
  }

  /** Returns all kills. A shortened run keeps some at even distances, and the last two. */
  public static <T> List<T> kills(List<T> all) {
    return IntStream.range(0, all.size())
        .filter(i -> i >= all.size() - 2 || (i + 1) * PERCENT / 100 > i * PERCENT / 100)
        .mapToObj(all::get)
        .toList();
  }
}
