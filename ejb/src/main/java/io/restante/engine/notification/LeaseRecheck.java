package io.restante.engine.notification;

import io.restante.access.service.AccessRecheck;
import io.restante.queue.DeliverySettlement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Checks the caller of a receive again after the commit of its leases. If the caller is refused,
 * the messages are released, so that they lose no attempt. If the node dies or the release fails,
 * the leases expire, as after a lost response.
 */
public final class LeaseRecheck {
  /** The settlement of each message that is released. */
  public static final DeliverySettlement UNDELIVERED = DeliverySettlement.of("undelivered");

  private LeaseRecheck() {}

  /** Returns the result of a receive, or the refusal of its caller when the release has ended. */
  public static <T> CompletionStage<T> run(
      T received, WaitingClient client, Runnable grants, Supplier<CompletionStage<?>> release) {
    try {
      AccessRecheck.run(client::authenticate, grants);
      return CompletableFuture.completedStage(received);
    } catch (RuntimeException refusal) {
      return CompletableFuture.completedStage(received)
          .thenCompose(same -> release.get())
          .handle(
              (released, failure) -> {
                throw refusal;
              });
    }
  }
}
