package io.restante.test.harness;

/** The sizes of tests that have a long form, which {@code ./mvnw -Psoak verify} runs. */
public final class Soak {

  /** True if the long forms run. */
  public static final boolean ON = Boolean.getBoolean("restante.test.soak");

  private Soak() {}

  /** Returns the second size with {@code -Psoak}, and otherwise the first one. */
  public static int size(int usual, int soak) {
    return ON ? soak : usual;
  }
}
