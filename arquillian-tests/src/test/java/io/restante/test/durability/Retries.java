package io.restante.test.durability;

import static org.awaitility.Awaitility.await;

import io.restante.test.harness.Reply;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Repeats requests while a test kills the server or its database. */
public final class Retries {
  /** Longer than any restart takes on a busy machine. */
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  /** More than 100 clients retry at a time, and must leave the processor to the restart. */
  private static final Duration PAUSE = Duration.ofMillis(250);

  private Retries() {}

  /** Repeats a request until it has an answer that meets the condition. */
  public static Reply until(Callable<Reply> request, Predicate<Reply> condition) {
    return await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(PAUSE)
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(UncheckedIOException.class)
        .until(request, condition);
  }

  /** Repeats a request until all of it has succeeded. */
  public static Reply untilSuccess(Callable<Reply> request) {
    return until(
        request, reply -> reply.status() < 300 && reply.json().findValue("problem") == null);
  }

  /**
   * Returns false if the request must be repeated. While WildFly starts, it answers without JSON.
   */
  public static boolean isDecided(Reply reply) {
    return reply.header("Content-Type").orElse("").contains("json")
        && !reply.json().path("retryable").asBoolean();
  }
}
