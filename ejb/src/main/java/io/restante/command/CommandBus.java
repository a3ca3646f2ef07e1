package io.restante.command;

import io.restante.dispatch.DispatchGate;
import io.restante.error.RestanteException;
import io.restante.idempotency.Answer;
import io.restante.pipeline.WritePipeline;
import io.restante.resource.ResourceId;
import io.restante.resource.ResourceKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Accepts the commands of remote callers, and answers after their commit. {@link CommandWorkers}
 * runs them. This is no session bean, so that the calls do not pass the container's interceptors.
 */
@ApplicationScoped
public class CommandBus {
  private static final int LINGER_MILLIS = 5;

  private volatile Map<ResourceKind, WritePipeline<Command<?>, Answer<?>>> pipelines = Map.of();

  private volatile Companions companions;
  private volatile WritePipeline<Command<?>, Answer<?>> ofLarge;

  @Inject private DispatchGate gate;

  void open(
      Map<ResourceKind, WritePipeline<Command<?>, Answer<?>>> started,
      WritePipeline<Command<?>, Answer<?>> large,
      Consumer<Runnable> together) {
    ofLarge = large;
    companions =
        new Companions(
            together,
            CompletableFuture.delayedExecutor(LINGER_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
    pipelines = started;
  }

  /**
   * Runs a command. Does not block. The stage completes after the commit, on a thread of an
   * executor.
   */
  public <T> CompletionStage<Answer<T>> run(Command<T> command) {
    return run(command, Lull.NONE);
  }

  /** Runs a command of a consumer. During a lull, it first waits up to 5 ms for another command. */
  @SuppressWarnings("unchecked") // A command's answer has the command's type.
  public <T> CompletionStage<Answer<T>> run(Command<T> command, Lull lull) {
    ResourceId resource = command.resources().iterator().next();
    CompletableFuture<CompletionStage<Answer<?>>> submitted = new CompletableFuture<>();
    Runnable submission = () -> submitted.complete(submit(resource.kind(), command));
    companions.follow(resource, command.phase(), lull, submission);
    return submitted.thenCompose(Function.identity()).thenApply(answer -> (Answer<T>) answer);
  }

  /**
   * Calls a task with the next command of a resource, or after a time. The commands that the task
   * runs share the transaction of that command. The task must not wait.
   */
  public void withNextCommand(ResourceId resource, Duration latest, Runnable task) {
    companions.attach(
        resource,
        task,
        CompletableFuture.delayedExecutor(latest.toNanos(), TimeUnit.NANOSECONDS, Runnable::run));
  }

  private CompletionStage<Answer<?>> submit(ResourceKind kind, Command<?> command) {
    Optional<RestanteException> refusal = command.refusalIn(gate.state());
    return refusal.isPresent()
        ? CompletableFuture.failedStage(refusal.get())
        : (command.isLarge() ? ofLarge : pipelines.get(kind)).submit(command);
  }
}
