package io.restante.command;

import io.restante.dispatch.DispatchGate;
import io.restante.error.RestanteException;
import io.restante.idempotency.Answer;
import io.restante.pipeline.WritePipeline;
import io.restante.resource.ResourceKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Accepts the commands of remote callers, and answers after their commit. {@link CommandWorkers}
 * runs them. This is no session bean, so that the calls do not pass the container's interceptors.
 */
@ApplicationScoped
public class CommandBus {
  private volatile Map<ResourceKind, WritePipeline<Command<?>, Answer<?>>> pipelines = Map.of();

  @Inject private DispatchGate gate;

  void open(Map<ResourceKind, WritePipeline<Command<?>, Answer<?>>> started) {
    pipelines = started;
  }

  /**
   * Runs a command. Does not block. The stage completes after the commit, on a thread of an
   * executor.
   */
  @SuppressWarnings("unchecked") // A command's answer has the command's type.
  public <T> CompletionStage<Answer<T>> run(Command<T> command) {
    Optional<RestanteException> refusal = command.refusalIn(gate.state());
    CompletionStage<Answer<?>> answered =
        refusal.isPresent()
            ? CompletableFuture.failedStage(refusal.get())
            : pipelines.get(command.resources().iterator().next().kind()).submit(command);
    return answered.thenApply(answer -> (Answer<T>) answer);
  }
}
