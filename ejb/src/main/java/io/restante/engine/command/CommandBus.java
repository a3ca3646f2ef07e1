package io.restante.engine.command;

import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.WritePipeline;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.RestanteException;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.platform.dispatch.DispatchGate;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Accepts the commands of remote callers, and answers after their commit. {@link CommandWorkers}
 * runs them. This is no session bean, so that the calls do not pass the container's interceptors.
 */
@ApplicationScoped
public class CommandBus {
  private static final int LINGER_MILLIS = 5;

  private volatile Map<ResourceKind, WritePipeline<Command<?>, WriteAnswer<?>>> pipelines =
      Map.of();

  private volatile LingeringCommands lingering;
  private volatile WritePipeline<Command<?>, WriteAnswer<?>> ofLarge;

  @Inject private DispatchGate gate;
  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  void open(
      Map<ResourceKind, WritePipeline<Command<?>, WriteAnswer<?>>> started,
      WritePipeline<Command<?>, WriteAnswer<?>> large,
      Consumer<Runnable> together) {
    ofLarge = large;
    lingering =
        new LingeringCommands(
            together,
            CompletableFuture.delayedExecutor(LINGER_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
    pipelines = started;
  }

  /**
   * Runs a command. Does not block. The stage completes after the commit, on a thread of an
   * executor.
   */
  public <T> CompletionStage<WriteAnswer<T>> run(Command<T> command) {
    return run(command, ConsumerIdleState.NONE);
  }

  /**
   * Runs a command of a consumer. If the consumer is idle, the command first waits up to 5 ms for
   * another command.
   */
  @SuppressWarnings("unchecked") // A command's answer has the command's type.
  public <T> CompletionStage<WriteAnswer<T>> run(Command<T> command, ConsumerIdleState idleState) {
    ResourceId resource = command.resources().iterator().next();
    CompletableFuture<CompletionStage<WriteAnswer<?>>> submitted = new CompletableFuture<>();
    Runnable submission = () -> submitted.complete(submit(resource.kind(), command));
    lingering.follow(resource, command.phase(), idleState, submission);
    return submitted.thenCompose(Function.identity()).thenApply(answer -> (WriteAnswer<T>) answer);
  }

  /**
   * Builds and runs a command. If one of its resources was deleted, builds and runs it once more,
   * because a new resource may have the name.
   *
   * @param factory checks the grants, looks the names up, and returns the command
   */
  public <T> CompletionStage<WriteAnswer<T>> buildAndRun(Supplier<? extends Command<T>> factory) {
    return runUnlessDeleted(factory.get(), ConsumerIdleState.NONE, () -> run(factory.get()));
  }

  /** Does the same for items. If the factory refuses all of them, no transaction runs. */
  public <T> CompletionStage<WriteAnswer<List<RequestDecision<T>>>> buildAndRunItems(
      Supplier<? extends ItemsCommand<T>> factory) {
    return unlessRefused(
        factory.get(),
        first ->
            runUnlessDeleted(
                first, ConsumerIdleState.NONE, () -> unlessRefused(factory.get(), this::run)));
  }

  private static <T> CompletionStage<WriteAnswer<List<RequestDecision<T>>>> unlessRefused(
      ItemsCommand<T> command,
      Function<ItemsCommand<T>, CompletionStage<WriteAnswer<List<RequestDecision<T>>>>> run) {
    return command.resources().isEmpty()
        ? CompletableFuture.completedStage(WriteAnswer.fresh(command.refusals(), null))
        : run.apply(command);
  }

  /**
   * Runs a command, unless one of its resources was deleted. Then the command changes and stores
   * nothing, and the caches forget the resource.
   *
   * @param instead answers in this case, on a thread that may read from the database
   */
  public <T> CompletionStage<WriteAnswer<T>> runUnlessDeleted(
      Command<T> command,
      ConsumerIdleState idleState,
      Supplier<CompletionStage<WriteAnswer<T>>> instead) {
    return run(new UnlessDeletedCommand<>(command), idleState)
        .exceptionallyCompose(
            failure ->
                failure.getCause() instanceof UnlessDeletedCommand.DeletedResourceException
                    ? CompletableFuture.completedStage(instead)
                        .thenComposeAsync(Supplier::get, executor)
                    : CompletableFuture.failedStage(failure));
  }

  /**
   * Calls a task with the next command of a resource, or after a time. The commands that the task
   * runs share the transaction of that command. The task must not wait.
   */
  public void withNextCommand(ResourceId resource, Duration latest, Runnable task) {
    lingering.attach(
        resource,
        task,
        CompletableFuture.delayedExecutor(latest.toNanos(), TimeUnit.NANOSECONDS, Runnable::run));
  }

  private CompletionStage<WriteAnswer<?>> submit(ResourceKind kind, Command<?> command) {
    Optional<RestanteException> refusal = command.refusalIn(gate.state());
    return refusal.isPresent()
        ? CompletableFuture.failedStage(refusal.get())
        : (command.isLarge() ? ofLarge : pipelines.get(kind)).submit(command);
  }
}
