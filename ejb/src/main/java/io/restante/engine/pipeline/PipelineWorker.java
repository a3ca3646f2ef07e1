package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import io.restante.platform.time.Deadline;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;

/**
 * One thread of a pipeline. It takes batches, runs them, and has their answers sent by other
 * threads. Requests that must wait for locks also run on other threads.
 */
final class PipelineWorker<Q, R> implements Runnable {
  /** Small answers share a task, because waking a thread costs more than sending one of them. */
  private static final int UNITS_PER_TASK = 32;

  private final PipelineAdmission admission;
  private final BatchRunner<Q, R> runner;
  private final PipelineResources resources;
  private final PipelineBacklog<Q, R> backlog;
  private int unsentAnswers;
  private Thread thread;

  PipelineWorker(
      PipelineBacklog<Q, R> backlog,
      PipelineAdmission admission,
      BatchRunner<Q, R> runner,
      PipelineResources resources) {
    this.admission = admission;
    this.runner = runner;
    this.resources = resources;
    this.backlog = backlog;
  }

  void startOn(Thread aThread) {
    thread = aThread;
    aThread.start();
  }

  /** Returns true if the thread has ended in time, and all answers are sent. */
  boolean awaitEnd(Deadline deadline) {
    try {
      thread.join(deadline.millis());
      return !thread.isAlive() && awaitAnswers(deadline);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private synchronized boolean awaitAnswers(Deadline deadline) throws InterruptedException {
    while (unsentAnswers > 0 && !deadline.isOver()) {
      wait(deadline.millis());
    }
    return unsentAnswers == 0;
  }

  @Override
  public void run() {
    boolean goesOn = true;
    while (goesOn) {
      goesOn = runNextBatch();
    }
  }

  /**
   * Returns false after a stop. A variable of the loop would keep the last batch with its messages
   * while the worker waits for the next one.
   */
  private boolean runNextBatch() {
    List<RequestTicket<Q, R>> batch = backlog.take();
    if (batch.isEmpty()) {
      return false;
    }
    run(batch, false);
    return true;
  }

  private void run(List<RequestTicket<Q, R>> batch, boolean waitingForLocks) {
    batch.forEach(ticket -> admission.leave(ticket.home(), ticket.size().bytes()));
    settle(batch, runner.run(batch, waitingForLocks));
  }

  /** Sends the answers on other threads, because a slow client must not hold the worker. */
  private void settle(List<RequestTicket<Q, R>> batch, List<RequestDecision<R>> decisions) {
    Map<RequestTicket<Q, R>, ResourceId> contended = new LinkedHashMap<>();
    List<RequestTicket<Q, R>> done = new ArrayList<>(batch.size());
    List<Runnable> answers = new ArrayList<>();
    int units = 0;
    for (int i = 0; i < batch.size(); i++) {
      RequestTicket<Q, R> ticket = batch.get(i);
      RequestDecision<R> decision = decisions.get(i);
      if (decision.isContended()) {
        contended.put(ticket, decision.lockedByOthers());
        admission.enter(ticket.home(), ticket.size().bytes());
      } else {
        done.add(ticket);
        answers.add(() -> ticket.settle(decision));
        units += ticket.size().units();
      }
      if (!answers.isEmpty() && (units >= UNITS_PER_TASK || i == batch.size() - 1)) {
        send(answers);
        answers = new ArrayList<>();
        units = 0;
      }
    }
    backlog.finish(done);
    backlog.postpone(contended).forEach(this::runWaiting);
  }

  /** Runs a request on a thread that may wait for locks. */
  private void runWaiting(RequestTicket<Q, R> first) {
    Runnable batch = () -> run(backlog.takeWith(first), true);
    try {
      resources.lockWaits().execute(batch);
    } catch (RejectedExecutionException stopping) {
      batch.run();
    }
  }

  private void send(List<Runnable> answers) {
    addUnsentAnswers(1);
    try {
      resources.executor().execute(() -> answer(answers));
    } catch (RejectedExecutionException stopping) {
      answer(answers);
    }
  }

  private void answer(List<Runnable> answers) {
    try {
      answers.forEach(Runnable::run);
    } finally {
      addUnsentAnswers(-1);
    }
  }

  private synchronized void addUnsentAnswers(int more) {
    unsentAnswers += more;
    if (unsentAnswers == 0) {
      notifyAll();
    }
  }
}
