package io.restante.test.jms.scripted;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The places at which the application waits until the test lets it continue. */
public final class Gates {
  private static final Map<String, CountDownLatch> GATES = new ConcurrentHashMap<>();
  private static final Set<String> WAITING = ConcurrentHashMap.newKeySet();

  private Gates() {}

  public static void pass(String name) {
    WAITING.add(name);
    try {
      if (!gate(name).await(3, TimeUnit.MINUTES)) {
        throw new IllegalStateException("The test has not opened " + name);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    } finally {
      WAITING.remove(name);
    }
  }

  public static void open(String name) {
    gate(name).countDown();
  }

  public static Set<String> waiting() {
    return Set.copyOf(WAITING);
  }

  private static CountDownLatch gate(String name) {
    return GATES.computeIfAbsent(name, same -> new CountDownLatch(1));
  }
}
