package io.restante.engine.command;

import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.PipelineConfig;
import io.restante.engine.pipeline.PipelineFactory;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.job.RunBudget;
import io.restante.platform.list.ListChunks;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import org.jboss.logging.Logger;

/**
 * Runs the commands of background work in shared transactions, beside the requests of their kind:
 * see {@link BackgroundThrottle}. The commands of one call must be for one kind of resource. The
 * caller must have no transaction.
 */
@ApplicationScoped
public class BackgroundCommands {
  private static final Duration STALL_TIME = Duration.ofMillis(500);
  private static final Duration TURN_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration STALLED_TIMEOUT = Duration.ofSeconds(3);

  /** A chunk gets this part of the requests that may wait in a pipeline. */
  private static final int WAITING_DIVISOR = 16;

  private static final int STALLED_CHUNKS = 4;

  /** Most resources have few due rows, so the first command of a sweep has this limit. */
  private static final int FIRST_SWEEP_LIMIT = 8;

  private static final int FIRST_SWEEP_RESOURCES = 32;

  private final Map<ResourceKind, BackgroundThrottle> throttles = new EnumMap<>(ResourceKind.class);

  @Inject private CommandBus bus;
  @Inject private PipelineFactory pipelines;
  @Inject private SettingsReader settings;

  @PostConstruct
  void start() {
    PipelineConfig config = PipelineConfig.read(settings);
    int share = Math.max(1, config.waitingRequests() / WAITING_DIVISOR);
    BackgroundThrottle.Limits limits =
        new BackgroundThrottle.Limits(
            Math.min(config.batchUnits(), share), STALLED_CHUNKS * share, STALL_TIME, TURN_TIMEOUT);
    for (ResourceKind kind : ResourceKind.values()) {
      throttles.put(kind, new BackgroundThrottle(limits, pipelines::together));
    }
  }

  /**
   * Returns the outcome of each command. Those of stalled commands come later, on a thread that
   * must not wait.
   */
  public <T> List<CompletableFuture<T>> run(List<? extends Command<T>> commands) {
    if (commands.isEmpty()) {
      return List.of();
    }
    return throttles
        .get(commands.get(0).resources().iterator().next().kind())
        .run(
            commands,
            command -> bus.run(command).thenApply(WriteAnswer::outcome).toCompletableFuture());
  }

  /** Also waits a little for stalled commands. Returns UNAVAILABLE for those that are not done. */
  public <T> List<RequestDecision<T>> decide(List<? extends Command<T>> commands) {
    List<CompletableFuture<T>> outcomes = run(commands);
    BackgroundThrottle.await(outcomes, STALLED_TIMEOUT);
    return outcomes.stream().map(BackgroundCommands::decision).toList();
  }

  /**
   * Handles the due rows of resources. Many resources share their first transaction. Those with
   * more rows then take turns, with a full batch each. If a command fails, the next run of the task
   * continues.
   *
   * @param command returns a command that handles up to a number of rows, and returns how many
   * @param log gets the failures, at the level DEBUG
   */
  public <R> void sweep(
      List<R> resources,
      BiFunction<R, Integer, Command<Integer>> command,
      RunBudget budget,
      Logger log) {
    List<R> left = new ArrayList<>();
    for (List<R> chunk : ListChunks.of(resources, FIRST_SWEEP_RESOURCES)) {
      // If applications have locked some rows, a command reports one less than its limit. These
      // rows stay due, so only a larger batch reaches the rows behind them.
      left.addAll(sweepOnce(chunk, command, FIRST_SWEEP_LIMIT, FIRST_SWEEP_LIMIT - 1, log));
    }
    int full = BoundedSweep.BATCH_SIZE;
    do {
      left.removeIf(resource -> sweepOnce(List.of(resource), command, full, full, log).isEmpty());
    } while (!left.isEmpty() && budget.allowsMore());
  }

  /** Returns the resources whose commands have handled at least {@code many} rows. */
  private <R> List<R> sweepOnce(
      List<R> resources,
      BiFunction<R, Integer, Command<Integer>> command,
      int limit,
      int many,
      Logger log) {
    List<Command<Integer>> commands =
        resources.stream().map(resource -> command.apply(resource, limit)).toList();
    List<RequestDecision<Integer>> decisions = decide(commands);
    List<R> left = new ArrayList<>();
    for (int i = 0; i < resources.size(); i++) {
      RestanteException refusal = decisions.get(i).refusal();
      if (refusal != null) {
        log.debugf("The next run sweeps %s: %s", commands.get(i).resources(), refusal.getMessage());
      } else if (decisions.get(i).result() >= many) {
        left.add(resources.get(i));
      }
    }
    return left;
  }

  private static <T> RequestDecision<T> decision(CompletableFuture<T> outcome) {
    if (!outcome.isDone()) {
      return RequestDecision.refused(
          new RestanteException(ErrorCode.UNAVAILABLE, "The command is still waiting."));
    }
    try {
      return RequestDecision.of(outcome.join());
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof RestanteException refusal) {
        return RequestDecision.refused(refusal);
      }
      throw failure;
    }
  }
}
