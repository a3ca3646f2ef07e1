package io.restante.delivery.transfer;

import io.restante.access.Caller;
import io.restante.engine.command.CommandBus;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.FailureLog;
import io.restante.platform.http.HttpFailure;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.VerifiedSender;
import io.restante.queue.service.QueueCommands;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends batches to queues of this installation. Rate limits do not apply. */
@ApplicationScoped
class LocalTarget {
  @Inject private QueueCommands commands;
  @Inject private CommandBus bus;

  /**
   * Returns a result for each message, within the time limit.
   *
   * @param senders the verified sender of each message, or null
   */
  List<SendResult> send(
      Caller runsAs, List<OutgoingMessage> messages, List<VerifiedSender> senders, Duration limit) {
    return CompletableFuture.completedFuture(messages)
        .thenCompose(
            copies -> bus.buildAndRunItems(() -> commands.enqueueCopies(runsAs, copies, senders)))
        .thenApply(answer -> answer.outcome().stream().map(LocalTarget::ofItem).toList())
        .exceptionally(
            failure -> Collections.nCopies(messages.size(), ofRequest(failure.getCause())))
        .completeOnTimeout(
            Collections.nCopies(
                messages.size(), SendResult.released(HttpFailure.TIMEOUT.name(), null)),
            limit.toMillis(),
            TimeUnit.MILLISECONDS)
        .join();
  }

  private static SendResult ofItem(RequestDecision<EnqueueReceipt> decision) {
    RestanteException refusal = decision.refusal();
    return refusal == null
        ? SendResult.ACCEPTED
        : SendResult.refused(
            refusal.code().name(), refusal.code().retryable(), refusal.retryAfter().orElse(null));
  }

  private static SendResult ofRequest(Throwable failure) {
    if (failure instanceof RestanteException refusal) {
      return SendResult.released(refusal.code().name(), refusal.retryAfter().orElse(null));
    }
    FailureLog.failed("The send of a forward", failure);
    return SendResult.released(ErrorCode.INTERNAL.name(), null);
  }
}
