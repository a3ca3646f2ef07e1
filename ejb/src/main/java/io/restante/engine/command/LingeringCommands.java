package io.restante.engine.command;

import io.restante.engine.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Delays commands briefly, so that they share the transaction of the next command for their
 * resource (group commit). So the acknowledgement of one message, the send of the next one and its
 * lease need one commit instead of three. A crash loses the waiting commands, as it loses those in
 * a pipeline.
 */
final class LingeringCommands {
  /** Resources that share a counter only end the idle states of each other's consumers. */
  private final AtomicLongArray writes = new AtomicLongArray(4_096);

  private final Map<ResourceId, List<Runnable>> waiting = new ConcurrentHashMap<>();
  private final Map<ResourceId, List<Runnable>> attached = new ConcurrentHashMap<>();
  private final Consumer<Runnable> together;
  private final Executor later;

  /**
   * @param together runs submissions so that no worker begins a batch between them
   * @param later runs a task when commands have waited long enough
   */
  LingeringCommands(Consumer<Runnable> together, Executor later) {
    this.later = later;
    this.together = together;
  }

  /** Submits a command now, and with it those that wait for its resource. */
  void lead(ResourceId resource, Command.Phase phase, Runnable submission) {
    if (phase == Command.Phase.WRITE) {
      writes.incrementAndGet(slot(resource));
    }
    List<Runnable> others = waiting.remove(resource);
    if (others == null && !attached.containsKey(resource)) {
      submission.run();
    } else {
      together.accept(
          () -> {
            submission.run();
            runAll(resource, others == null ? List.of() : others);
          });
    }
  }

  /**
   * Runs a task with the next command of a resource, or when the timer of one of its tasks fires.
   */
  void attach(ResourceId resource, Runnable task, Executor timer) {
    attached.merge(
        resource,
        List.of(task),
        (earlier, next) -> Stream.concat(earlier.stream(), next.stream()).toList());
    timer.execute(
        () -> {
          if (attached.getOrDefault(resource, List.of()).contains(task)) {
            together.accept(() -> runAll(resource, List.of()));
          }
        });
  }

  private void runAll(ResourceId resource, List<Runnable> submissions) {
    submissions.forEach(Runnable::run);
    Optional.ofNullable(attached.remove(resource)).ifPresent(tasks -> tasks.forEach(Runnable::run));
  }

  /** Submits a command of a consumer: now, or with the next command if the consumer is idle. */
  void follow(
      ResourceId resource, Command.Phase phase, ConsumerIdleState idleState, Runnable submission) {
    Runnable noted =
        () -> {
          if (phase == Command.Phase.RECEIVE) {
            idleState.receivesAfter(writes.get(slot(resource)));
          }
          submission.run();
        };
    if (!idleState.isIdleAt(writes.get(slot(resource)))) {
      lead(resource, phase, noted);
      return;
    }
    List<Runnable> first = new ArrayList<>(List.of(noted));
    waiting.compute(
        resource,
        (same, earlier) -> {
          if (earlier == null) {
            later.execute(() -> submit(resource, first));
            return first;
          }
          earlier.add(noted);
          return earlier;
        });
  }

  /** Submits a list whose time is over, unless a command has taken it along. */
  @SuppressWarnings("ReferenceEquality")
  private void submit(ResourceId resource, List<Runnable> due) {
    AtomicBoolean isLeft = new AtomicBoolean();
    waiting.computeIfPresent(
        resource,
        (same, present) -> {
          isLeft.set(present == due);
          return isLeft.get() ? null : present;
        });
    if (isLeft.get()) {
      together.accept(() -> runAll(resource, due));
    }
  }

  private int slot(ResourceId resource) {
    return Math.floorMod(resource.hashCode(), writes.length());
  }
}
