package io.restante.test.durability;

import static org.awaitility.Awaitility.await;

import io.restante.test.harness.Reply;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.core.ConditionFactory;

/** Repeats requests while a test kills the server or its database. */
public final class Retries {
  /** Longer than any restart takes on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** More than 100 clients retry at a time, and must leave the processor to the restart. */
  private static final Duration PAUSE = Duration.ofMillis(250);

  /** The wait that a full topic asks for. */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private Retries() {}

  /** Repeats a request until it has an answer that meets the condition. */
  public static Reply until(Callable<Reply> request, Predicate<Reply> condition) {
    return retries().atMost(TIMEOUT).until(request, condition);
  }

  /**
   * Repeats a request for as long as the test takes to meet the condition. Only for a thread of
   * {@link Clients}, whose waits have the time limit.
   */
  public static Reply withoutLimit(Callable<Reply> request, Predicate<Reply> condition) {
    return retries().forever().until(request, condition);
  }

  /** Repeats a request until all of it has succeeded. */
  public static Reply untilSuccess(Callable<Reply> request) {
    return until(request, Retries::isSuccess);
  }

  /**
   * Repeats a request that the test itself holds up for an unknown time, such as a publish to a
   * full topic. Only for a thread of {@link Clients}, whose waits have the time limit.
   */
  public static Reply untilAdmitted(Callable<Reply> request) {
    return retries().pollInterval(RETRY_AFTER).forever().until(request, Retries::isSuccess);
  }

  /**
   * Returns false if the request must be repeated. While WildFly starts, it answers without JSON.
   */
  public static boolean isDecided(Reply reply) {
    return reply.header("Content-Type").orElse("").contains("json")
        && !reply.json().path("retryable").asBoolean();
  }

  private static boolean isSuccess(Reply reply) {
    return reply.status() < 300 && reply.json().findValue("problem") == null;
  }

  private static ConditionFactory retries() {
    return await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(PAUSE)
        .ignoreExceptionsInstanceOf(UncheckedIOException.class);
  }
}
