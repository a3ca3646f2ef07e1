package io.restante.test.shop;

import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Failures of an order after it was booked. A property of the message selects the failure. */
@Singleton
@Lock(LockType.READ)
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class OrderFailures {
  /** The pause before the broker delivers a refused order again. */
  public static final Duration REDELIVERY = Duration.ofSeconds(1);

  /** The system property with the name of the thread that crashes the server before its commit. */
  public static final String CRASH_BEFORE_COMMIT = "shop.crash.before-commit";

  /** The system property with the name of the thread that crashes the server after its commit. */
  public static final String CRASH_AFTER_COMMIT = "shop.crash.after-commit";

  /**
   * The system property with the name of the thread that crashes the server before it records its
   * failure.
   */
  public static final String CRASH_BEFORE_FAIL = "shop.crash.before-fail";

  private final Map<String, AtomicInteger> runs = new ConcurrentHashMap<>();
  private final Map<String, CountDownLatch> gates = new ConcurrentHashMap<>();
  private final Set<String> healed = ConcurrentHashMap.newKeySet();

  /** Returns how often the consumer has run for an order, with or without success. */
  public int runs(String order) {
    AtomicInteger counted = runs.get(order);
    return counted == null ? 0 : counted.get();
  }

  /** Makes the consumer of an order wait until {@link #open} is called. */
  public void close(String order) {
    gates.put(order, new CountDownLatch(1));
  }

  public void open(String order) {
    gates.get(order).countDown();
  }

  /** Ends the failures of an order, also for messages that request one. */
  public void heal(String order) {
    healed.add(order);
  }

  /**
   * Causes the failure that the message requests. The consumer calls this after it has booked the
   * order.
   */
  public void meet(String order, Message message) throws JMSException {
    int run = runs.computeIfAbsent(order, o -> new AtomicInteger()).incrementAndGet();
    CountDownLatch gate = gates.get(order);
    if (gate != null) {
      await(gate);
    }
    String kind =
        message.propertyExists("trouble") && !healed.contains(order)
            ? message.getStringProperty("trouble")
            : "";
    switch (kind) {
      case "always" -> throw new OrderRefusedException("refused " + "x".repeat(3_000));
      case "once" -> {
        if (run == 1) {
          throw new OrderRefusedException("refused this once");
        }
      }
      case "sometimes" -> {
        if (ThreadLocalRandom.current().nextInt(100) == 0) {
          throw new OrderRefusedException("refused by chance");
        }
      }
      case CRASH_BEFORE_COMMIT, CRASH_AFTER_COMMIT -> {
        if (isFirst(order)) {
          System.setProperty(kind, Thread.currentThread().getName());
        }
      }
      case CRASH_BEFORE_FAIL -> {
        if (isFirst(order)) {
          System.setProperty(kind, Thread.currentThread().getName());
          throw new OrderRefusedException("refused before the crash");
        }
      }
      default -> {}
    }
  }

  /** Returns true only at the first call for an order, even after a crash. */
  private static boolean isFirst(String order) {
    try {
      Files.createFile(Path.of(System.getProperty("jboss.server.data.dir"), "crashed." + order));
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void await(CountDownLatch gate) {
    try {
      if (!gate.await(2, TimeUnit.MINUTES)) {
        throw new IllegalStateException("The gate was not opened within two minutes");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The failure of an order that the shop refuses. */
  public static final class OrderRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OrderRefusedException(String message) {
      super(message);
    }
  }
}
